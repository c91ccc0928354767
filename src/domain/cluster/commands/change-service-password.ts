import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows } from '../../core/tables.ts';
import { updateAccount } from '../../windows/commands/directory-support.ts';
import { findClusterServiceAccount } from '../members.ts';
import { checkClusterReachable } from './cluster-checks.ts';

/** Changes the Cluster service account password (F-25). */
export interface ChangeServicePassword {
  readonly type: 'changeServicePassword';
  readonly password: string;
  readonly oldPassword: string;
}

/** Sets the Cluster service account password in Active Directory and on all nodes (F-25). */
export const changeServicePassword: CommandSpec<ChangeServicePassword> = {
  type: 'changeServicePassword',
  schema: () => z.strictObject({ password: z.string(), oldPassword: z.string() }),
  place: 'Command Prompt',
  prompt: 'cluster /changepassword:<new>,<old>',
  query: (world, { password, oldPassword }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => rejectIf(findClusterServiceAccount(world)?.password !== oldPassword, 'account.wrongPassword'),
      () => rejectIf(password.length < 7, 'password.tooShort', { shortest: 7 }),
    ]),
  execute(tx, { password }) {
    updateAccount(tx, assertDefined(findClusterServiceAccount(tx.world)), { password });
    for (const node of rows(tx.world, 'node').filter((row) => row.servicePasswordStale))
      tx.patch('node', node.id, { servicePasswordStale: false });
  },
};
