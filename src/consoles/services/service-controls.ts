import type { Command, CommandResult, World } from '#domain';
import { getServiceRefusal, listWindowsEvents, type ServiceRow } from '#domain/selectors';

export type ServiceAction = 'start' | 'stop';

/** Whether Start or Stop is available (`isOpen`), with the command to submit or the reason why it is not. */
export type ServiceActionAvailability =
  | { readonly isOpen: true; readonly command: Command }
  | { readonly isOpen: false; readonly result: CommandResult }
  | { readonly isOpen: false; readonly key: `reason.${'alreadyStarted' | 'notStarted'}` }
  | { readonly isOpen: false; readonly key: `untouchable.${ReturnType<typeof getServiceRefusal>}` };

/**
 * Checks whether a service can be started or stopped. Only the Cluster service and the virus scanner can, if
 * the engine accepts the command. `parameters` holds the start parameters.
 */
export function checkServiceAction(
  row: ServiceRow,
  action: ServiceAction,
  node: string,
  parameters: string,
  query: (command: Command) => CommandResult,
): ServiceActionAvailability {
  const check = (command: Command): ServiceActionAvailability => {
    const result = query(command);
    return result.ok ? { isOpen: true, command } : { isOpen: false, result };
  };
  const command =
    action === 'start'
      ? buildStartIfClusterService(row.id, node, parameters)
      : buildStopIfClusterService(row.id, node);
  if (command !== null) return check(command);
  if (action === 'start' && row.status === 'started') return { isOpen: false, key: 'reason.alreadyStarted' };
  if (action === 'stop' && row.status === 'stopped') return { isOpen: false, key: 'reason.notStarted' };
  if (row.id === 'virusScanner') return check({ type: 'controlVirusScanner', node, action });
  return { isOpen: false, key: `untouchable.${getServiceRefusal(row, action)}` };
}

/**
 * Builds the command that starts the Cluster service with the given start parameters. Returns
 * null for any other service.
 */
export function buildStartIfClusterService(
  id: ServiceRow['id'],
  node: string,
  parameters: string,
): Command | null {
  if (id !== 'cluster') return null;
  const switches = parameters.trim();
  return { type: 'startClusterService', node, ...(switches === '' ? {} : { switches }) };
}

/** Builds the command that stops the Cluster service. Returns null for any other service. */
function buildStopIfClusterService(id: ServiceRow['id'], node: string): Command | null {
  return id === 'cluster' ? { type: 'stopClusterService', node } : null;
}

/** A missing group membership, a failed logon (O-24) and a missing privilege. */
const startErrors = [5, 1069, 1314] as const;

export type StartError = (typeof startErrors)[number];

/** Returns the error that the Service Control Manager logged for a start between two worlds, or null (V-50). */
export function findStartError(before: World, after: World, node: string): StartError | null {
  const [earlier, latest] = [before, after].map((world) =>
    listWindowsEvents(world, node).findLast(({ eventId }) => eventId === 7000),
  );
  return latest?.id === earlier?.id ? null : (startErrors.find((code) => code === latest?.status) ?? null);
}
