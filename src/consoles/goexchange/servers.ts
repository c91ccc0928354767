import type { ComputerNode, World } from '#domain';
import {
  isRunning,
  licenceOf,
  licenceProblem,
  nicsOf,
  nicsReachEachOther,
  nodeNamed,
  rows,
  runningMaintenance,
} from '#domain/selectors';
import type { IconState } from '#ui';

/** The icon badge for each server state (GX-10 to GX-14). */
export const signs = {
  ready: undefined,
  planned: 'clock',
  running: 'wrench',
  noAgent: 'unknown',
  unreachable: 'skull',
  demo: 'key',
} as const satisfies Record<string, IconState | undefined>;

/** A server in the console. It is always a physical node and never a virtual server. */
export interface Server {
  readonly id: string;
  readonly computer: ComputerNode;
  readonly state: keyof typeof signs;
}

function isReached(world: World, from: ComputerNode | undefined, to: ComputerNode): boolean {
  if (from === undefined || !isRunning(world, to.id)) return false;
  return (
    from === to ||
    nicsOf(world, from).some((own) =>
      nicsOf(world, to).some((other) => nicsReachEachOther(world, own, other)),
    )
  );
}

function stateOf(world: World, desk: string, computer: ComputerNode): Server['state'] {
  if (computer.goexchange === undefined) return 'noAgent';
  if (!isReached(world, nodeNamed(world, desk), computer)) return 'unreachable';
  if (runningMaintenance(computer) !== undefined) return 'running';
  if (licenceProblem(world, computer) !== null) return 'demo';
  return computer.goexchange.jobs.some(({ plan }) => plan !== undefined) ? 'planned' : 'ready';
}

/**
 * Lists the computers that have Exchange, the agent or a license. Reachability is tested from `consoleNode`.
 */
export function serversSeenFrom(world: World, desk: string): readonly Server[] {
  return rows(world, 'node')
    .filter(
      (one) => one.exchange !== null || one.goexchange !== undefined || licenceOf(world, one) !== undefined,
    )
    .map((computer) => ({ id: computer.name, computer, state: stateOf(world, desk, computer) }));
}

/** Whether the agent is installed and reachable, so that its jobs, schedule and history can be read. */
export const answers = ({ state }: Server): boolean => state !== 'noAgent' && state !== 'unreachable';
