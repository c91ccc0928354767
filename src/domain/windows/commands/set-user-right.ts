import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isRightDefinedByPolicy, scheduleSecurityRefresh } from '../directory/group-policy.ts';
import type { UserRight } from '../principals.ts';
import { localAdministratorsGroup, simulatedUserRights } from '../principals.ts';
import { domainPrincipalExists, listUserRightHolders, normalizePrincipalName } from '../security.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import { checkLocalAdmin } from './permission-checks.ts';

/** The command to grant or revoke a user right on `node`. `account` can name a user or a group. */
export interface SetUserRight {
  readonly type: 'setUserRight';
  readonly node: string;
  readonly right: UserRight;
  readonly account: string;
  readonly granted: boolean;
}

/** Returns the canonical name of a domain account, a domain group or the local Administrators group. */
export function holderName(world: World, typed: string): string {
  return sameName(typed.trim(), localAdministratorsGroup)
    ? localAdministratorsGroup
    : normalizePrincipalName(world, typed);
}

function isRightAssigned(world: World, { node, right }: SetUserRight, holder: string): boolean {
  return listUserRightHolders(world, getNodeByName(world, node), right).some((entry) =>
    sameName(entry, holder),
  );
}

/**
 * Grants or revokes a user right on one computer (L-48). Running processes keep the rights that they started
 * with (F-26).
 */
export const setUserRight: CommandSpec<SetUserRight> = {
  type: 'setUserRight',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      right: z.enum(simulatedUserRights),
      account: z.string(),
      granted: z.boolean(),
    }),
  prompt: 'ntrights',
  query(world, command) {
    const { node, granted } = command;
    const holder = holderName(world, command.account);
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => checkLocalAdmin(world, node, node),
      () =>
        rejectIf(
          granted && holder !== localAdministratorsGroup && !domainPrincipalExists(world, holder),
          'account.unknown',
          { account: holder },
        ),
      () =>
        rejectIf(isRightAssigned(world, command, holder) === granted, 'right.alreadySo', { account: holder }),
    ]);
    return result.ok && isRightDefinedByPolicy(world, command.right)
      ? { ok: true, warnings: [{ reason: 'policy.overwritesRight', params: {} }] }
      : result;
  },
  execute(tx, { node: name, right, account, granted }) {
    const node = getNodeByName(tx.world, name);
    const holder = holderName(tx.world, account);
    const others = listUserRightHolders(tx.world, node, right).filter((entry) => !sameName(entry, holder));
    const holders = granted ? [...others, holder] : others;
    tx.patch('node', node.id, { userRights: { ...node.userRights, [right]: holders } });
    if (isRightDefinedByPolicy(tx.world, right)) scheduleSecurityRefresh(tx, node.id);
    const data = { node: node.name, right, account: holder };
    tx.emit(granted ? 'account.rightGranted' : 'account.rightTaken', node.id, data);
  },
};
