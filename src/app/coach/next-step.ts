import type { Command, CommandOf, PortId, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  computerState,
  findCableAtPort,
  findNicOnNetwork,
  isGroupBusy,
  listClusterNodes,
  listDevicePorts,
  rows,
} from '#domain/selectors';
import { hasUnresolvedPlaceholders, resolvePlaceholders, type Session } from '#session';
import { isStepComplete } from './step-completion.ts';

/** The trainee's next action: submit a command, wait, or nothing because the run has ended. */
export type NextSolutionStep =
  | { readonly kind: 'give'; readonly command: Command }
  /** The trainee must wait. `isBusy` means that an operation is in progress and can be fast-forwarded. */
  | { readonly kind: 'wait'; readonly isBusy: boolean }
  | { readonly kind: 'ended' };

/**
 * Returns the first step of the reference solution that is still needed. It is derived from the current
 * world, so the trainee can take a different approach. Steps are skipped if their objective is met or their
 * result already exists.
 */
export function getNextSolutionStep(session: Session): NextSolutionStep {
  const { world } = session.frame();
  if (world.goal.outcome !== 'running') return { kind: 'ended' };
  const isBusy = hasPendingOperation(world);
  const met = new Set(world.goal.objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : [id])));
  const { reference } = session.level;
  const before: Command[] = [];
  const isOpen = ({ untilObjective }: { readonly untilObjective: string | null }) =>
    untilObjective === null || met.has(untilObjective);
  const from = reference.findLastIndex((step) => step.untilObjective !== null && isOpen(step));
  for (const step of skipCompletedUpgrade(world, reference.slice(Math.max(0, from)))) {
    const command = resolvePlaceholders(world, step.command);
    if (!isOpen(step) || hasUnresolvedPlaceholders(command)) break;
    before.push(command);
    if (isStepComplete(world, command, before)) continue;
    // An outage must not begin while a node is restarting or the group is still in transition.
    if (isBusy && (command.type === 'offlineGroup' || command.type === 'moveGroup')) break;
    const adapted = adaptCommand(world, command);
    if (session.query(adapted).ok) return { kind: 'give', command: adapted };
    // A rejected command may become valid when the current operation finishes.
    if (isBusy) break;
  }
  return { kind: 'wait', isBusy };
}

/** Once a virtual server is upgraded, it no longer needs to be taken offline and moved for the upgrade. */
function skipCompletedUpgrade(world: World, steps: Session['level']['reference']) {
  const index = steps.findIndex(({ command }) => !['offlineGroup', 'moveGroup'].includes(command.type));
  const command = steps[index]?.command;
  return command?.type === 'upgradeVirtualServer' && isStepComplete(world, command, [])
    ? steps.slice(index)
    : steps;
}

/** States of a Cluster service that is about to join or form the cluster. */
const STARTUP_STATES = ['starting', 'joining', 'arbitrating', 'forming'];

/** Whether a job, startup, shutdown or group transition is in progress. */
function hasPendingOperation(world: World): boolean {
  const moves = (state: string) => state === 'starting' || state === 'shuttingDown';
  return (
    rows(world, 'job').some(({ state }) => state === 'running') ||
    rows(world, 'node').some(
      ({ id }) =>
        moves(computerState(world, id)) ||
        STARTUP_STATES.includes(chartStatePath(world, clusterServiceChartId(id))),
    ) ||
    rows(world, 'group').some(({ id }) => isGroupBusy(world, id))
  );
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
