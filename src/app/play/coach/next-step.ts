import type { Command, CommandOf, CommandResult, CommandType, PortId, World } from '#domain';
import {
  countAllAffectedUsers,
  findCableAtPort,
  findNicOnNetwork,
  listClusterNodes,
  listColleagueMistakes,
  listDevicePorts,
  rows,
} from '#domain/selectors';
import { hasUnresolvedPlaceholders, resolvePlaceholders, type Session } from '#session';
import { findPendingOperation, hardwareWaits, type PendingOperation } from './pending-operation.ts';
import { isLunAwaitingDrive, listRepairCorrections } from './repair-corrections.ts';
import { adaptRollingUpdate } from './rolling-update.ts';
import { hasMisplacedCable, isStepComplete, listOpenSteps } from './step-completion.ts';

/** The trainee's next action. */
export type NextSolutionStep =
  /** `clearsPortFor` is set if the command only unplugs a cable that is in the way of another step. */
  | {
      readonly kind: 'give';
      readonly command: Command;
      readonly clearsPortFor?: Command;
      readonly isCorrection?: true;
    }
  /** The trainee must wait for an operation or, if none is pending, for a fault or a recovery. */
  | { readonly kind: 'wait'; readonly pending: PendingOperation | null }
  /** Waiting would change nothing, and the solution has no step or one that the engine rejects. */
  | { readonly kind: 'offPath'; readonly rejection?: Extract<CommandResult, { ok: false }> }
  | { readonly kind: 'ended' };

/** Commands that must not start while a node is starting or stopping, or while a group is in transition. */
const NEEDS_IDLE_CLUSTER: readonly CommandType[] = [
  'offlineGroup',
  'moveGroup',
  'shutDownComputer',
  'restartComputer',
  'initialiseDisk',
  'formatVolume',
  'drainNode',
  'installUpdate',
  'resumeClusterNode',
  'validateCluster',
];

/**
 * Returns the first step of the reference solution that is still needed. It is derived from the current
 * world, so the trainee can take a different approach. Steps are skipped if their objective is met or their
 * result already exists.
 */
export function getNextSolutionStep(session: Session): NextSolutionStep {
  const { world } = session.frame();
  if (world.goal.outcome !== 'running') return { kind: 'ended' };
  const pending = findPendingOperation(world);
  const { commands, since } = findCurrentStage(world, session.level.reference);
  const issued = session.deeds().flatMap(({ at, command }) => (at >= since ? [command] : []));
  const solution = session.level.reference.map(({ command }) => resolvePlaceholders(world, command));
  const correction = listRepairCorrections(session, solution).find((one) => session.query(one).ok);
  if (correction !== undefined) return { kind: 'give', command: correction, isCorrection: true };
  if (isLunAwaitingDrive(world) || pending?.kind === 'colleague' || pending?.kind === 'validateCluster')
    return { kind: 'wait', pending };
  const isClusterBusy = pending !== null && !hardwareWaits.some((kind) => kind === pending.kind);
  const open = adaptRollingUpdate(world, commands, listOpenSteps(world, commands, issued));
  const rejections: Extract<CommandResult, { ok: false }>[] = [];
  for (const command of [...listOpenFixSteps(session), ...open]) {
    if (isClusterBusy && NEEDS_IDLE_CLUSTER.includes(command.type)) break;
    if (command.type === 'connectCable' && hasMisplacedCable(world, command.from, solution))
      return {
        kind: 'give',
        command: { type: 'disconnectCable', port: command.from },
        clearsPortFor: command,
      };
    const adapted = adaptCommand(world, command);
    const verdict = session.query(adapted);
    if (verdict.ok) return { kind: 'give', command: adapted };
    rejections.push(verdict);
    // A rejected command may become valid when the current operation finishes.
    if (pending !== null) break;
  }
  const isIdle =
    pending === null &&
    countAllAffectedUsers(world) === 0 &&
    rows(world, 'fault').every(({ state }) => state === 'waiting');
  const [rejection] = rejections;
  return isIdle ? { kind: 'offPath', ...(rejection && { rejection }) } : { kind: 'wait', pending };
}

/** Returns the remaining steps that correct a colleague's mistake. A later step can undo an earlier one. */
function listOpenFixSteps(session: Session): readonly Command[] {
  const { world } = session.frame();
  const open = listColleagueMistakes(world).find(({ isCorrected }) => !isCorrected);
  const fix = session.level.colleagueFixes?.find(
    ({ objective, mistake }) => objective === open?.objective && mistake === open.mistake,
  );
  const commands = fix?.script.map(({ command }) => command) ?? [];
  const issued = session.deeds().map(({ command }) => command);
  return commands.slice(commands.findLastIndex((one) => isStepComplete(world, one, [one], issued)) + 1);
}

/**
 * Returns the solution's commands from the latest objective that it waits for up to the next objective or fault,
 * and the time at which that stage began.
 */
function findCurrentStage(world: World, reference: Session['level']['reference']) {
  const metAt = (id: string | null) => world.goal.objectives.find((one) => one.id === id)?.metAt ?? null;
  const from = reference.findLastIndex(({ untilObjective }) => metAt(untilObjective) !== null);
  const commands: Command[] = [];
  for (const step of skipCompletedUpgrade(world, reference.slice(Math.max(0, from)))) {
    const command = resolvePlaceholders(world, step.command);
    const isAwaitingObjective = step.untilObjective !== null && metAt(step.untilObjective) === null;
    const isAwaitingFault = world.entities.fault[`fault:${step.untilFault}`]?.hit === null;
    if (isAwaitingObjective || isAwaitingFault || hasUnresolvedPlaceholders(command)) break;
    commands.push(command);
  }
  return { commands, since: metAt(reference[from]?.untilObjective ?? null) ?? 0 };
}

/** Once a virtual server is upgraded, it no longer needs to be taken offline and moved for the upgrade. */
function skipCompletedUpgrade(world: World, steps: Session['level']['reference']) {
  const index = steps.findIndex(({ command }) => !['offlineGroup', 'moveGroup'].includes(command.type));
  const command = steps[index]?.command;
  return command?.type === 'upgradeVirtualServer' && isStepComplete(world, command, [], [])
    ? steps.slice(index)
    : steps;
}

/** Adapts a reference command to the free ports and the names that the trainee chose. */
function adaptCommand(world: World, command: Command): Command {
  if (command.type === 'connectCable') return withFreePorts(world, command);
  if (command.type === 'createResource') return withMatchingNetwork(world, command);
  return command;
}

/** Selects the network by address, because the trainee may have named it differently. */
function withMatchingNetwork(world: World, command: CommandOf<'createResource'>): Command {
  const { address } = command.parameters as { readonly address?: string };
  const [first] = listClusterNodes(world);
  if (address === undefined || first === undefined) return command;
  const [part] = address.split('.');
  const network = rows(world, 'network').find((row) =>
    findNicOnNetwork(world, first.id, row)?.address.startsWith(`${part}.`),
  );
  if (network === undefined) return command;
  return { ...command, parameters: { ...command.parameters, network: network.name } };
}

/** Substitutes a free port of the same kind if the solution's port is in use. */
function withFreePorts(world: World, command: CommandOf<'connectCable'>): Command {
  const free = (wanted: PortId): PortId => {
    const port = world.entities.port[wanted];
    const device = port === undefined ? undefined : world.entities.device[port.device];
    if (port === undefined || device === undefined || findCableAtPort(world, wanted) === undefined)
      return wanted;
    const others = listDevicePorts(world, device).filter(
      ({ id, portKind }) => portKind === port.portKind && findCableAtPort(world, id) === undefined,
    );
    return others[0]?.id ?? wanted;
  };
  return { ...command, from: free(command.from), to: free(command.to) };
}
