import { failureStatus } from './failure-status.ts';
import type { WindowsEventCatalog } from './windows-event-definition.ts';

const clusterError = {
  source: 'FailoverClustering',
  log: 'System',
  level: 'error',
  loggedOn: 'node',
} as const;

/** The Windows events that only current clusters log. `Get-WinEvent` supplies their messages. */
export const failoverEvents: WindowsEventCatalog = {
  'witness.shareFailed': [{ eventId: 1564, ...clusterError, status: ({ reason }) => failureStatus(reason) }], // WS-33
  'node.outdated': [{ eventId: 1561, ...clusterError }], // WS-41
  'node.quarantined': [{ eventId: 1672, ...clusterError, loggedOn: 'on' }], // WS-49
  'drain.moveFailed': [{ eventId: 1137, ...clusterError }], // WS-54
};
