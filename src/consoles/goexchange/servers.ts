import type { ComputerNode, World } from '#domain';
import {
  findActiveMaintenanceRun,
  findLicenseProblem,
  findNodeByName,
  findNodeLicense,
  isWindowsRunning,
  nicsOf,
  nicsReachEachOther,
  rows,
} from '#domain/selectors';
import type { IconOverlayName } from '#ui';

/** The icon badge for each server state (GX-10 to GX-14). */
export const serverStateBadges = {
  ready: undefined,
  planned: 'clock',
  running: 'wrench',
  noAgent: 'unknown',
  unreachable: 'skull',
  demo: 'key',
} as const satisfies Record<string, IconOverlayName | undefined>;

/** A server in the console. It is always a physical node and never a virtual server. */
export interface ManagedServer {
  readonly id: string;
  readonly computer: ComputerNode;
  readonly state: keyof typeof serverStateBadges;
}

function isReachable(world: World, from: ComputerNode | undefined, to: ComputerNode): boolean {
  if (from === undefined || !isWindowsRunning(world, to.id)) return false;
  return (
    from === to ||
    nicsOf(world, from).some((own) =>
      nicsOf(world, to).some((other) => nicsReachEachOther(world, own, other)),
    )
  );
}

function stateOf(world: World, consoleNode: string, computer: ComputerNode): ManagedServer['state'] {
  if (computer.goexchange === undefined) return 'noAgent';
  if (!isReachable(world, findNodeByName(world, consoleNode), computer)) return 'unreachable';
  if (findActiveMaintenanceRun(computer) !== undefined) return 'running';
  if (findLicenseProblem(world, computer) !== null) return 'demo';
  return computer.goexchange.jobs.some(({ plan }) => plan !== undefined) ? 'planned' : 'ready';
}

/**
 * Lists the computers that have Exchange, the agent or a license. Reachability is tested from `consoleNode`.
 */
export function listManagedServers(world: World, consoleNode: string): readonly ManagedServer[] {
  return rows(world, 'node')
    .filter(
      (one) =>
        one.exchange !== null || one.goexchange !== undefined || findNodeLicense(world, one) !== undefined,
    )
    .map((computer) => ({ id: computer.name, computer, state: stateOf(world, consoleNode, computer) }));
}

/** Whether the agent is installed and reachable, so that its jobs, schedule and history can be read. */
export const isAgentAvailable = ({ state }: ManagedServer): boolean =>
  state !== 'noAgent' && state !== 'unreachable';
