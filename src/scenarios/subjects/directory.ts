import { z } from 'zod';
import type { World } from '#domain';
import {
  domainAdministratorGroups,
  exchangeGroups,
  exchangeRoles,
  findAccountByName,
  findResourceByName,
  localAdministratorsGroup,
  normalizePrincipalName,
  policyScopes,
  simulatedUserRights,
} from '#domain/selectors';
import { SERVICE_PASSWORD } from '#session';
import { defineStep } from '../definitions.ts';
import { nameSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';

/** Returns the password that an account has now. */
export const getCurrentPassword = (world: World, account: string): string =>
  findAccountByName(world, normalizePrincipalName(world, account))?.password ?? SERVICE_PASSWORD;

/** Returns the network name that a step refers to, either directly or through its resource. */
export const toNetworkName = (world: World, name: string): string =>
  findResourceByName(world, name)?.parameters.networkName ?? name;

const userRight = { right: z.enum(simulatedUserRights), account: nameSchema, granted: z.boolean() };

const isExchangeGroup = (name: string): name is (typeof exchangeGroups)[number] =>
  exchangeGroups.some((one) => one === name);

const defineMembershipStep = (type: 'addToGroup' | 'removeFromGroup') =>
  defineStep(
    z.strictObject({
      account: nameSchema,
      group: z.enum([...domainAdministratorGroups, localAdministratorsGroup, ...exchangeGroups]),
      node: nameSchema.optional(),
      from: nameSchema.optional(),
    }),
    ({ node, from, group, account }) => [
      isExchangeGroup(group)
        ? {
            type: 'setExchangeGroupMembership',
            group,
            member: account,
            isMember: type === 'addToGroup',
            ...omitUndefined({ from }),
          }
        : { type, group, account, ...omitUndefined({ node, from }) },
    ],
  );

const accountChanges = {
  lock: { locked: true },
  unlock: { locked: false },
  disable: { disabled: true },
  enable: { disabled: false },
} as const;

/** The steps for accounts, permissions and other Active Directory objects (E-35, L-47, L-48). */
export const directorySteps = {
  /** Creates a domain account, optionally with a `mailbox` on an EVS (O-63). */
  createAccount: defineStep(
    z.union([nameSchema, z.strictObject({ name: nameSchema, mailbox: nameSchema.optional() })]),
    (value) => {
      const { name, mailbox } = typeof value === 'string' ? { name: value, mailbox: undefined } : value;
      const options = {
        passwordNeverExpires: true,
        mustChangePassword: false,
        ...omitUndefined({ mailbox }),
      };
      return [{ type: 'createUser', name, displayName: name, password: SERVICE_PASSWORD, ...options }];
    },
  ),
  /** Logs on to a computer, by default with the correct password. Use `logOff` first. */
  logOn: defineStep(
    z.strictObject({ node: nameSchema, account: nameSchema, password: nameSchema.optional() }),
    ({ node, account, password }, { world }) => [
      { type: 'logOn', node, account, password: password ?? getCurrentPassword(world, account) },
    ],
  ),
  /** Logs off the current user of a computer. */
  logOff: defineStep(nameSchema, (node) => [{ type: 'logOff', node }]),
  /**
   * Adds an account to a domain group, or to the local Administrators group on `node`. The members of
   * Exchange Domain Servers are nodes (O-31). `from` uses the permissions of the user who is logged on to
   * that computer.
   */
  addToGroup: defineMembershipStep('addToGroup'),
  /** Removes an account from a group. The fields are those of `addToGroup`. */
  removeFromGroup: defineMembershipStep('removeFromGroup'),
  /** Grants or revokes a user right on a computer (L-48) or through Group Policy (O-19, O-34). */
  userRight: defineStep(
    z.union([
      z.strictObject({ node: nameSchema, ...userRight }),
      z.strictObject({ policy: z.enum(policyScopes), ...userRight }),
    ]),
    (step) => [
      'policy' in step ? { type: 'setPolicyUserRight', ...step } : { type: 'setUserRight', ...step },
    ],
  ),
  /** Changes an account's state (O-26), or resets its password in Active Directory only (O-24). */
  account: defineStep(
    z.union([
      z.strictObject({ name: nameSchema, do: z.literal('setPassword'), password: nameSchema }),
      z.strictObject({ name: nameSchema, do: z.enum(['lock', 'unlock', 'disable', 'enable']) }),
    ]),
    (step) => [
      step.do === 'setPassword'
        ? { type: 'resetPassword', name: step.name, password: step.password, mustChangePassword: false }
        : { type: 'setUserProperties', name: step.name, ...accountChanges[step.do] },
    ],
  ),
  /**
   * Prestages or changes the computer object `of` a network name or its resource. With `rights: false`, the
   * Cluster service account has no permissions on a prestaged object (O-6). `allowCreation` grants that
   * account the Create Computer Objects permission (O-5).
   */
  computerObject: defineStep(
    z.union([
      z.strictObject({ do: z.literal('create'), of: nameSchema, rights: z.boolean().optional() }),
      z.strictObject({
        do: z.enum(['delete', 'restore', 'disable', 'enable', 'reset', 'grantPermissions']),
        of: nameSchema,
      }),
      z.strictObject({ do: z.literal('allowCreation') }),
    ]),
    (step, { world }) => {
      if (step.do === 'allowCreation') return [{ type: 'allowObjectCreation', granted: true }];
      const name = toNetworkName(world, step.of);
      return step.do === 'create'
        ? [{ type: 'createComputerObject', name, grantsPermissions: step.rights ?? true }]
        : [{ type: 'changeComputerObject', name, action: step.do }];
    },
  ),
  /** Sets whether the domain stops storing LAN Manager hashes (K-27). */
  policy: defineStep(z.strictObject({ noLmHash: z.boolean() }), (step) => [
    { type: 'setDomainPolicy', ...step },
  ]),
  /** Assigns an Exchange administrative role (E-35). */
  delegate: defineStep(
    z.strictObject({
      account: nameSchema,
      role: z.enum([...exchangeRoles, 'none']),
      from: nameSchema.optional(),
    }),
    ({ from, ...step }) => [{ type: 'delegateExchange', ...step, ...omitUndefined({ from }) }],
  ),
};
