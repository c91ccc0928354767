import { z } from 'zod/mini';
import { listClusterNodes } from '../../cluster/members.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { checkExchangeFullAdmin, checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import { missingExchangePrerequisites } from '../../windows/components.ts';
import { setExchangeGroupMember } from '../../windows/directory/exchange-groups.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController } from '../../windows/network.ts';
import type { ComputerNode, ExchangeComponent, JobOf } from '../../windows/world.ts';
import { listNonOrphanedEvss } from '../exchange-resources.ts';
import {
  checkNoConcurrentSetup,
  checkNoEvsOnNode,
  checkSetupOptions,
  clusterSetupChecks,
} from './setup-support.ts';

/**
 * The command to install Exchange 2003 on `node`, or to upgrade the node from Exchange 2000 (E-77). A level's
 * setup steps can set `version` to install Exchange 2000 instead.
 */
export interface InstallExchange {
  readonly type: 'installExchange';
  readonly node: string;
  readonly components: ExchangeComponent[];
  readonly path: string;
  readonly version?: '2000';
}

/** Rejects the installation and lists every required Windows component that is missing (E-33). */
function checkWindowsComponents(node: ComputerNode): CheckResult {
  const missing = missingExchangePrerequisites(node);
  return rejectIf(missing.length > 0, 'exchange.noPrerequisites', {
    node: node.name,
    components: missing.join(','),
  });
}

/** Rejects an existing installation, unless this is an upgrade from Exchange 2000 to Exchange 2003 (E-77). */
function checkExistingInstallation(
  { exchange, name }: ComputerNode,
  version: '2000' | undefined,
): CheckResult {
  const isUpgrade = exchange?.version === '2000' && version === undefined;
  return rejectIf(exchange !== null && !isUpgrade, 'exchange.alreadyInstalled', { node: name });
}

/** Rejects a computer whose fully qualified name matches an SMTP domain in a recipient policy (E-36). */
function checkSmtpDomainConflict({ directory }: World, { name, domain }: ComputerNode): CheckResult {
  const fqdn = `${name}.${domain ?? ''}`;
  const isTaken = (directory.smtpDomains ?? []).some((other) => sameName(other, fqdn));
  return rejectIf(isTaken, 'exchange.nameIsSmtpDomain', { name: fqdn.toLowerCase() });
}

/** Rejects a cluster of three or more nodes that has too many EVSs to keep one node passive (E-38, E-61). */
function checkEvsCount(world: World): CheckResult {
  const nodes = listClusterNodes(world).length;
  return rejectIf(nodes >= 3 && listNonOrphanedEvss(world).length > nodes - 1, 'exchange.tooManyEvs');
}

function validateInstall(world: World, command: CommandPayload<InstallExchange>): CommandResult {
  const { node, components, path, version } = command;
  return runChecks([
    () => checkNodeRunning(world, node),
    () => rejectIf(getNodeByName(world, node).domain === null, 'node.notInDomain', { node }), // L-46
    () => checkExistingInstallation(getNodeByName(world, node), version),
    () => checkLocalAdmin(world, node, node),
    () => checkSmtpDomainConflict(world, getNodeByName(world, node)),
    () => checkWindowsComponents(getNodeByName(world, node)),
    () => rejectIf(!world.directory.forestPrepared, 'exchange.forestNotPrepared'), // E-39b
    () => rejectIf(!world.directory.domainPrepared, 'exchange.domainNotPrepared'),
    () => rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    () => checkExchangeFullAdmin(world, node), // E-35
    ...clusterSetupChecks(world, node),
    () => checkSetupOptions(world, { components, path }),
    () => checkNoEvsOnNode(world, getNodeByName(world, node)), // E-76: Move any EVS off the node first.
    () => checkEvsCount(world),
    () => checkNoConcurrentSetup(world, getNodeByName(world, node)), // E-39a: One node at a time.
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    installExchange: CommandPayload<InstallExchange>;
  }
}

/** Completes Exchange Setup, so that the node can host Exchange resources. Returns null or a failure code. */
export function finishInstallExchange(tx: Tx, job: JobOf<'installExchange'>): string | null {
  const command = job.payload;
  const result = validateInstall(tx.world, command);
  if (!result.ok) return result.reason;
  const { path, components, version } = command;
  const { id, name, exchange, lacksExchangeGroup } = getNodeByName(tx.world, command.node);
  if (version === '2000') {
    const startTypes = { POP3Svc: 'manual', IMAP4Svc: 'manual' } as const; // Z-8: every EVS runs them
    tx.patch('node', id, { exchange: { path, components, version }, startTypes });
  } else tx.patch('node', id, { exchange: { path, components } });
  // Setup adds a new server to the group (O-30), but not one that has been removed from it (F2-20).
  if (lacksExchangeGroup !== true) setExchangeGroupMember(tx, 'Exchange Domain Servers', name, true);
  tx.emit(exchange === null ? 'exchange.installed' : 'exchange.upgraded', id, { node: name, path });
  return null;
}

/**
 * Installs the cluster-aware version of Exchange on one node (E-24, E-33 to E-39), or upgrades the node from
 * Exchange 2000 (E-77).
 */
export const installExchange: CommandSpec<InstallExchange> = {
  type: 'installExchange',
  schema: () =>
    z.strictObject({
      node: z.string(),
      components: z.array(z.enum(['messaging', 'systemManagement'])),
      path: z.string(),
      version: z.optional(z.literal('2000')),
    }),
  prompt: 'setup.exe',
  query(world, command) {
    const result = checkNoRunningJob(world, command.node) ?? validateInstall(world, command);
    return result.ok ? { ...result, simSeconds: world.timing.installExchangeMs / 1000 } : result;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'installExchange',
      getNodeByName(tx.world, fields.node).id,
      tx.world.timing.installExchangeMs,
      ['exchange.checkPrerequisites', 'exchange.copyFiles', 'exchange.registerTypes', 'exchange.finish'],
      fields,
    );
  },
};
