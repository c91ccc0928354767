import type { Command, Verdict } from '#domain';
import {
  buildStartServiceCommand,
  buildStopServiceCommand,
  type ServiceReadOnlyReason,
  type ServiceRow,
} from './service-rows.ts';

export type ServiceAction = 'start' | 'stop';

/** Whether a service action is available (`isOpen`). If not, holds the engine's verdict or a message key. */
export type ServiceActionAvailability =
  | { readonly isOpen: true; readonly command: Command }
  | { readonly isOpen: false; readonly verdict: Verdict }
  | { readonly isOpen: false; readonly key: `reason.${'alreadyStarted' | 'notStarted'}` }
  | { readonly isOpen: false; readonly key: `untouchable.${ServiceReadOnlyReason}` };

/**
 * Checks whether a service can be started or stopped. The engine decides for the services that it simulates.
 */
export function checkServiceAction(
  row: ServiceRow,
  action: ServiceAction,
  node: string,
  parameters: string,
  query: (command: Command) => Verdict,
): ServiceActionAvailability {
  const command =
    action === 'start'
      ? buildStartServiceCommand(row.id, node, parameters)
      : buildStopServiceCommand(row.id, node);
  if (command !== null) {
    const verdict = query(command);
    return verdict.ok ? { isOpen: true, command } : { isOpen: false, verdict };
  }
  if (action === 'start' && row.status === 'started') return { isOpen: false, key: 'reason.alreadyStarted' };
  if (action === 'stop' && row.status === 'stopped') return { isOpen: false, key: 'reason.notStarted' };
  return { isOpen: false, key: `untouchable.${row.untouchable ?? 'notSimulated'}` };
}
