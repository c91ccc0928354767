import { z } from 'zod';
import {
  domainAdministratorGroups,
  exchangeGroups,
  exchangeRoles,
  localAdministratorsGroup,
  policyScopes,
  simulatedUserRights,
} from '#domain';

const name = z.string().min(1);

const userRight = { right: z.enum(simulatedUserRights), account: name, granted: z.boolean() };

const membership = z.strictObject({
  account: name,
  group: z.enum([...domainAdministratorGroups, localAdministratorsGroup, ...exchangeGroups]),
  node: name.optional(),
  from: name.optional(),
});

/** Steps for accounts, permissions and other Active Directory objects (E-35, L-47, L-48). */
export const accountStepFields = {
  createAccount: z.union([name, z.strictObject({ name, mailbox: name.optional() })]).optional(),
  logOn: z.strictObject({ node: name, account: name, password: name.optional() }).optional(),
  logOff: name.optional(),
  addToGroup: membership.optional(),
  removeFromGroup: membership.optional(),
  userRight: z
    .union([
      z.strictObject({ node: name, ...userRight }),
      z.strictObject({ policy: z.enum(policyScopes), ...userRight }),
    ])
    .optional(),
  account: z
    .union([
      z.strictObject({ name, do: z.literal('setPassword'), password: name }),
      z.strictObject({ name, do: z.enum(['lock', 'unlock', 'disable', 'enable']) }),
    ])
    .optional(),
  computerObject: z
    .union([
      z.strictObject({ do: z.literal('create'), of: name, rights: z.boolean().optional() }),
      z.strictObject({
        do: z.enum(['delete', 'restore', 'disable', 'enable', 'reset', 'grantPermissions']),
        of: name,
      }),
      z.strictObject({ do: z.literal('allowCreation') }),
    ])
    .optional(),
  policy: z.strictObject({ noLmHash: z.boolean() }).optional(),
  delegate: z
    .strictObject({ account: name, role: z.enum([...exchangeRoles, 'none']), from: name.optional() })
    .optional(),
};
