import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { AtDesk } from '../../windows/commands/directory-support.ts';
import { deskField, directoryAnswers } from '../../windows/commands/directory-support.ts';
import { mustRunExchange } from '../../windows/commands/logon-support.ts';
import type { ExchangeRole } from '../../windows/principals.ts';
import { type ExchangeDelegation, exchangeRoles } from '../../windows/principals.ts';
import { exchangeDelegations, isPrincipal, principalName } from '../../windows/security.ts';

/**
 * The input of the Exchange Administration Delegation Wizard (E-35). The role `none` revokes a delegation.
 */
export interface DelegateExchange extends AtDesk {
  readonly type: 'delegateExchange';
  readonly account: string;
  readonly role: ExchangeRole | 'none';
}

const roleNow = (world: World, account: string): DelegateExchange['role'] =>
  exchangeDelegations(world).find((entry) => sameName(entry.account, account))?.role ?? 'none';

/** Returns the delegations that would result from the command. */
function afterwards(world: World, { account, role }: DelegateExchange): readonly ExchangeDelegation[] {
  const name = principalName(world, account);
  const others = exchangeDelegations(world).filter((entry) => !sameName(entry.account, name));
  return role === 'none' ? others : [...others, { account: name, role }];
}

const isRun = (list: readonly ExchangeDelegation[]): boolean =>
  list.some(({ role }) => role === 'fullAdministrator');

/** Grants or revokes an Exchange organization role for an account or group (E-35). */
export const delegateExchange: CommandSpec<DelegateExchange> = {
  type: 'delegateExchange',
  schema: () =>
    z.strictObject({
      account: z.string(),
      role: z.enum([...exchangeRoles, 'none']),
      ...deskField,
    }),
  place: 'Exchange Administration Delegation Wizard',
  query(world, command) {
    const account = principalName(world, command.account);
    return judge([
      () => directoryAnswers(world),
      () => refuseIf(!world.directory.forestPrepared, 'exchange.forestNotPrepared'),
      () => mustRunExchange(world, command.from),
      () => refuseIf(command.role !== 'none' && !isPrincipal(world, account), 'account.unknown', { account }),
      () => refuseIf(roleNow(world, account) === command.role, 'exchange.alreadyDelegated', { account }),
      () => refuseIf(!isRun(afterwards(world, command)), 'exchange.lastFullAdministrator', { account }),
    ]);
  },
  execute(tx, command) {
    tx.setDirectory({ ...tx.world.directory, exchangeDelegations: afterwards(tx.world, command) });
    const account = principalName(tx.world, command.account);
    tx.emit('account.exchangeRoleSet', tx.world.directory.controller, { account, role: command.role });
  },
};
