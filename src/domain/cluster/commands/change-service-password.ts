import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { findClusterServiceAccount } from '../../windows/accounts.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkAccountUsable,
  checkDomainControllerOn,
  setAccountPassword,
  storeServicePassword,
} from '../../windows/commands/directory-support.ts';
import { checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listClusterNodes } from '../members.ts';
import { isRunningAsClusterMember } from '../states.ts';
import { checkClusterReachable, checkNodeIsMember } from './cluster-checks.ts';

/** Changes the Cluster service account password (F-25, O-20). */
export interface ChangeServicePassword {
  readonly type: 'changeServicePassword';
  readonly password: string;
  readonly oldPassword: string;
  /**
   * Whether to continue although a node is down. That node keeps its old password (O-21). Released files omit
   * this field, and their command reaches every node.
   */
  readonly force?: boolean;
  /** Whether to update only the nodes, because Active Directory already has the new password (O-21). */
  readonly skipDirectory?: boolean;
}

/** Sets the password on the Log On tab of one node's Cluster service. Windows does not verify it (O-24). */
export interface SetServicePassword {
  readonly type: 'setServicePassword';
  readonly node: string;
  readonly password: string;
}

const listMissedNodes = (world: World, { force }: ChangeServicePassword): readonly ComputerNode[] =>
  force === undefined ? [] : listClusterNodes(world).filter(({ id }) => !isRunningAsClusterMember(world, id));

function checkPasswords(
  world: World,
  { password, oldPassword, skipDirectory }: ChangeServicePassword,
): CheckResult {
  const account = findClusterServiceAccount(world);
  const current = skipDirectory === true ? password : oldPassword;
  return (
    rejectIf(account?.password !== current, 'account.wrongPassword', {
      account: world.cluster?.serviceAccount ?? '',
    }) ??
    checkAccountUsable(assertDefined(account)) ??
    rejectIf(password.length < 7, 'password.tooShort', { shortest: 7 })
  );
}

export const changeServicePassword: CommandSpec<ChangeServicePassword> = {
  type: 'changeServicePassword',
  schema: () =>
    z.strictObject({
      password: z.string(),
      oldPassword: z.string(),
      force: z.optional(z.boolean()),
      skipDirectory: z.optional(z.boolean()),
    }),
  prompt: 'cluster /changepassword:<new>,<old>',
  query(world, command) {
    const missed = listMissedNodes(world, command).map(({ name }) => ({ node: name }));
    const result = runChecks([
      () => checkClusterReachable(world),
      () => rejectIf(command.force === false && missed.length > 0, 'servicePassword.nodeDown', missed[0]),
      () => checkDomainControllerOn(world),
      () => checkPasswords(world, command),
    ]);
    const warnings = missed.map((params): Reason => ({ reason: 'servicePassword.nodeMissed', params }));
    return result.ok ? { ok: true, warnings } : result;
  },
  errorCodes: { 'servicePassword.nodeDown': 5037 },
  execute(tx, command) {
    const { password, skipDirectory } = command;
    const missed = listMissedNodes(tx.world, command).map(({ id }) => id);
    if (skipDirectory !== true)
      setAccountPassword(tx, assertDefined(findClusterServiceAccount(tx.world)), { password });
    for (const node of listClusterNodes(tx.world))
      if (!missed.includes(node.id)) storeServicePassword(tx, node, password);
  },
};

export const setServicePassword: CommandSpec<SetServicePassword> = {
  type: 'setServicePassword',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), password: z.string() }),
  prompt: 'sc config ClusSvc password= <password>',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkNodeIsMember(world, node),
      () => checkLocalAdmin(world, node, node),
    ]),
  execute(tx, { node, password }) {
    const row = getNodeByName(tx.world, node);
    storeServicePassword(tx, row, password);
    tx.emit('service.passwordSet', row.id, { node: row.name });
  },
};
