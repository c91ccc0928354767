import {
  type Command,
  exchangeGroups,
  findAccountByName,
  findResourceByName,
  normalizePrincipalName,
  type World,
} from '#domain';
import type { accountStepFields } from './account-schema.ts';
import { servicePassword } from './lab-builder.ts';
import { omitUndefined } from './properties.ts';
import type { ScenarioStep } from './scenario-schema.ts';

type StepHandlers = {
  readonly [W in keyof typeof accountStepFields]: (
    value: NonNullable<ScenarioStep[W]>,
    scene: { readonly world: World },
  ) => readonly Command[];
};

/** Returns the password that an account has now. */
export const getCurrentPassword = (world: World, account: string): string =>
  findAccountByName(world, normalizePrincipalName(world, account))?.password ?? servicePassword;

/** Returns the network name that a step refers to, either directly or through its resource. */
export const toNetworkName = (world: World, name: string): string =>
  findResourceByName(world, name)?.parameters.networkName ?? name;

function membershipCommand(
  type: 'addToGroup' | 'removeFromGroup',
  { node, from, group, account }: NonNullable<ScenarioStep['addToGroup']>,
): Command {
  const isExchangeGroup = (name: string): name is (typeof exchangeGroups)[number] =>
    exchangeGroups.some((one) => one === name);
  return isExchangeGroup(group)
    ? {
        type: 'setExchangeGroupMembership',
        group,
        member: account,
        isMember: type === 'addToGroup',
        ...omitUndefined({ from }),
      }
    : { type, group, account, ...omitUndefined({ node, from }) };
}

const accountChanges = {
  lock: { locked: true },
  unlock: { locked: false },
  disable: { disabled: true },
  enable: { disabled: false },
} as const;

/**
 * Converts account, logon and permission steps to commands (E-35, L-47, L-48). `logOn` defaults to the
 * correct password.
 */
export const accountStepHandlers: StepHandlers = {
  createAccount(value) {
    const { name, mailbox } = typeof value === 'string' ? { name: value, mailbox: undefined } : value;
    const options = { passwordNeverExpires: true, mustChangePassword: false, ...omitUndefined({ mailbox }) };
    return [{ type: 'createUser', name, displayName: name, password: servicePassword, ...options }];
  },
  logOn: ({ node, account, password }, { world }) => [
    { type: 'logOn', node, account, password: password ?? getCurrentPassword(world, account) },
  ],
  logOff: (node) => [{ type: 'logOff', node }],
  addToGroup: (fields) => [membershipCommand('addToGroup', fields)],
  removeFromGroup: (fields) => [membershipCommand('removeFromGroup', fields)],
  userRight: (fields) => [
    'policy' in fields ? { type: 'setPolicyUserRight', ...fields } : { type: 'setUserRight', ...fields },
  ],
  account: (step) => [
    step.do === 'setPassword'
      ? { type: 'resetPassword', name: step.name, password: step.password, mustChangePassword: false }
      : { type: 'setUserProperties', name: step.name, ...accountChanges[step.do] },
  ],
  computerObject(step, { world }) {
    if (step.do === 'allowCreation') return [{ type: 'allowObjectCreation', granted: true }];
    const name = toNetworkName(world, step.of);
    return step.do === 'create'
      ? [{ type: 'createComputerObject', name, grantsPermissions: step.rights ?? true }]
      : [{ type: 'changeComputerObject', name, action: step.do }];
  },
  policy: (fields) => [{ type: 'setDomainPolicy', ...fields }],
  delegate: ({ from, ...fields }) => [{ type: 'delegateExchange', ...fields, ...omitUndefined({ from }) }],
};
