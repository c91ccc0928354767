import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { SourceComputerFields } from '../../windows/commands/directory-support.ts';
import {
  checkDomainControllerOn,
  sourceComputerSchemaFields,
} from '../../windows/commands/directory-support.ts';
import { checkExchangeFullAdmin } from '../../windows/commands/permission-checks.ts';
import type { ExchangeRole } from '../../windows/principals.ts';
import { type ExchangeDelegation, exchangeRoles } from '../../windows/principals.ts';
import {
  domainPrincipalExists,
  exchangeDelegations,
  normalizePrincipalName,
} from '../../windows/security.ts';

/**
 * The input of the Exchange Administration Delegation Wizard (E-35). The role `none` revokes a delegation.
 */
export interface DelegateExchange extends SourceComputerFields {
  readonly type: 'delegateExchange';
  readonly account: string;
  readonly role: ExchangeRole | 'none';
}

const currentRole = (world: World, account: string): DelegateExchange['role'] =>
  exchangeDelegations(world).find((entry) => sameName(entry.account, account))?.role ?? 'none';

/** Returns the delegations that would result from the command. */
function delegationsAfter(world: World, { account, role }: DelegateExchange): readonly ExchangeDelegation[] {
  const name = normalizePrincipalName(world, account);
  const others = exchangeDelegations(world).filter((entry) => !sameName(entry.account, name));
  return role === 'none' ? others : [...others, { account: name, role }];
}

const hasFullAdministrator = (list: readonly ExchangeDelegation[]): boolean =>
  list.some(({ role }) => role === 'fullAdministrator');

/** Grants or revokes an Exchange organization role for an account or group (E-35). */
export const delegateExchange: CommandSpec<DelegateExchange> = {
  type: 'delegateExchange',
  schema: () =>
    z.strictObject({
      account: z.string(),
      role: z.enum([...exchangeRoles, 'none']),
      ...sourceComputerSchemaFields,
    }),
  query(world, command) {
    const account = normalizePrincipalName(world, command.account);
    return runChecks([
      () => checkDomainControllerOn(world),
      () => rejectIf(!world.directory.forestPrepared, 'exchange.forestNotPrepared'),
      () => checkExchangeFullAdmin(world, command.from),
      () =>
        rejectIf(command.role !== 'none' && !domainPrincipalExists(world, account), 'account.unknown', {
          account,
        }),
      () => rejectIf(currentRole(world, account) === command.role, 'exchange.alreadyDelegated', { account }),
      () =>
        rejectIf(!hasFullAdministrator(delegationsAfter(world, command)), 'exchange.lastFullAdministrator', {
          account,
        }),
    ]);
  },
  execute(tx, command) {
    tx.setDirectory({ ...tx.world.directory, exchangeDelegations: delegationsAfter(tx.world, command) });
    const account = normalizePrincipalName(tx.world, command.account);
    tx.emit('account.exchangeRoleSet', tx.world.directory.controller, { account, role: command.role });
  },
};
