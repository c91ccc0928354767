import { type Command, findAccountByName, normalizePrincipalName, type World } from '#domain';
import { servicePassword } from './lab-builder.ts';
import { omitUndefined } from './properties.ts';
import type { ScenarioStep } from './scenario-schema.ts';

type StepKey =
  | 'createAccount'
  | 'logOn'
  | 'logOff'
  | 'addToGroup'
  | 'removeFromGroup'
  | 'userRight'
  | 'delegate';

type StepHandlers = {
  readonly [W in StepKey]: (
    value: NonNullable<ScenarioStep[W]>,
    scene: { readonly world: World },
  ) => readonly Command[];
};

/**
 * Converts account, logon and permission steps to commands (E-35, L-47, L-48). `logOn` defaults to the
 * correct password.
 */
export const accountStepHandlers: StepHandlers = {
  createAccount: (name) => [
    {
      type: 'createUser',
      name,
      displayName: name,
      password: servicePassword,
      passwordNeverExpires: true,
      mustChangePassword: false,
    },
  ],
  logOn: ({ node, account, password }, { world }) => {
    const correctPassword =
      findAccountByName(world, normalizePrincipalName(world, account))?.password ?? servicePassword;
    return [{ type: 'logOn', node, account, password: password ?? correctPassword }];
  },
  logOff: (node) => [{ type: 'logOff', node }],
  addToGroup: ({ node, from, ...fields }) => [
    { type: 'addToGroup', ...fields, ...omitUndefined({ node, from }) },
  ],
  removeFromGroup: ({ node, from, ...fields }) => [
    { type: 'removeFromGroup', ...fields, ...omitUndefined({ node, from }) },
  ],
  userRight: (fields) => [{ type: 'setUserRight', ...fields }],
  delegate: ({ from, ...fields }) => [{ type: 'delegateExchange', ...fields, ...omitUndefined({ from }) }],
};
