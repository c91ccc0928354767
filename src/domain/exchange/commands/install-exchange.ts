import { z } from 'zod/mini';
import { memberNode } from '../../cluster/commands/cluster-checks.ts';
import { members } from '../../cluster/members.ts';
import { isActive, resourceState } from '../../cluster/states.ts';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { Verdict } from '../../core/reasons.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { mustAdministerNode, mustRunExchange } from '../../windows/commands/logon-support.ts';
import { missingForExchange } from '../../windows/components.ts';
import { startJob } from '../../windows/jobs.ts';
import { reachesDirectory } from '../../windows/network.ts';
import type { ComputerNode, ExchangeComponent, JobOf } from '../../windows/world.ts';
import { builtServers } from '../exchange-resources.ts';
import { choicesRefusal, setupElsewhere, virtualServerHere } from './setup-support.ts';

/**
 * On an Exchange 2000 node, this command performs an upgrade (E-77). A level's setup steps can set `version`
 * to install Exchange 2000 instead.
 */
export interface InstallExchange {
  readonly type: 'installExchange';
  readonly node: string;
  readonly components: ExchangeComponent[];
  readonly path: string;
  readonly version?: '2000';
}

/** Rejects the installation and lists every required Windows component that is missing (E-33). */
function componentRefusal(node: ComputerNode): Refusal {
  const missing = missingForExchange(node);
  return refuseIf(missing.length > 0, 'exchange.noPrerequisites', {
    node: node.name,
    components: missing.join(','),
  });
}

/** Rejects an existing installation, unless this is an upgrade from Exchange 2000 to Exchange 2003 (E-77). */
function installedRefusal({ exchange, name }: ComputerNode, version: '2000' | undefined): Refusal {
  const isUpgrade = exchange?.version === '2000' && version === undefined;
  return refuseIf(exchange !== null && !isUpgrade, 'exchange.alreadyInstalled', { node: name });
}

/** The computer's fully qualified name must not match an SMTP domain in a recipient policy (E-36). */
function mailDomainRefusal({ directory }: World, { name, domain }: ComputerNode): Refusal {
  const whole = `${name}.${domain ?? ''}`;
  const isTaken = (directory.smtpDomains ?? []).some((other) => sameName(other, whole));
  return refuseIf(isTaken, 'exchange.nameIsSmtpDomain', { name: whole.toLowerCase() });
}

/** A cluster with three or more nodes must keep at least one passive node (E-38, E-61). */
function countRefusal(world: World): Refusal {
  const nodes = members(world).length;
  return refuseIf(nodes >= 3 && builtServers(world).length > nodes - 1, 'exchange.tooManyEvs');
}

function judgeInstall(world: World, command: FieldsOf<InstallExchange>): Verdict {
  const { node, components, path, version } = command;
  return judge([
    () => runningNode(world, node),
    () => refuseIf(theNode(world, node).domain === null, 'node.notInDomain', { node }), // L-46
    () => installedRefusal(theNode(world, node), version),
    () => mustAdministerNode(world, node, node),
    () => mailDomainRefusal(world, theNode(world, node)),
    () => componentRefusal(theNode(world, node)),
    () => refuseIf(!world.directory.forestPrepared, 'exchange.forestNotPrepared'), // E-39b
    () => refuseIf(!world.directory.domainPrepared, 'exchange.domainNotPrepared'),
    () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable'),
    () => mustRunExchange(world, node), // E-35
    () => memberNode(world, node),
    () => refuseIf(!isActive(world, theNode(world, node).id), 'exchange.serviceNotRunning', { node }), // E-37
    () =>
      refuseIf(
        !rows(world, 'resource').some(
          (row) =>
            row.resourceType === 'Distributed Transaction Coordinator' &&
            resourceState(world, row.id) === 'Online',
        ),
        'exchange.noMsdtc',
      ), // E-34
    () => choicesRefusal(world, { components, path }),
    () => virtualServerHere(world, theNode(world, node)), // E-76
    () => countRefusal(world),
    () => setupElsewhere(world, theNode(world, node)), // E-39a
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    installExchange: FieldsOf<InstallExchange>;
  }
}

/** Completes Exchange Setup, so that the node can host Exchange resources. Returns null or a failure code. */
export function finishInstallExchange(tx: Tx, job: JobOf<'installExchange'>): string | null {
  const command = job.payload;
  const verdict = judgeInstall(tx.world, command);
  if (!verdict.ok) return verdict.reason;
  const { path, components, version } = command;
  const { id, name, exchange } = theNode(tx.world, command.node);
  if (version === '2000') {
    const startTypes = { POP3Svc: 'manual', IMAP4Svc: 'manual' } as const; // Z-8: every EVS runs them
    tx.patch('node', id, { exchange: { path, components, version }, startTypes });
  } else tx.patch('node', id, { exchange: { path, components } });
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
  place: 'Exchange Setup on the node',
  prompt: 'setup.exe',
  query(world, command) {
    const verdict = noJob(world, command.node) ?? judgeInstall(world, command);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.installExchangeMs / 1000 } : verdict;
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'installExchange',
      theNode(tx.world, fields.node).id,
      tx.world.timing.installExchangeMs,
      ['exchange.checkPrerequisites', 'exchange.copyFiles', 'exchange.registerTypes', 'exchange.finish'],
      fields,
    );
  },
};
