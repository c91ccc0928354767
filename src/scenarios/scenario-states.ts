import { z } from 'zod';

const nodeState = z.enum(['Up', 'Down', 'Paused', 'Joining', 'Unknown', 'Evicted']);
export const groupStateSchema = z.enum(['Online', 'Offline', 'Failed', 'Partially Online', 'Pending']);
const resourceState = z.enum(['Online', 'Offline', 'Failed', 'Online Pending', 'Offline Pending']);
const networkState = z.enum(['Up', 'Down', 'Partitioned', 'Unavailable']);
const interfaceState = z.enum(['Up', 'Failed', 'Unreachable', 'Unavailable']);

/** The host states that NLB Manager shows (B-28a). */
const nlbHostState = z.enum([
  'Converged',
  'Converging',
  'Draining',
  'Stopped',
  'Suspended',
  'Misconfigured',
  'Unreachable',
  'Pending',
]);

const backupState = z.enum(['Running', 'Completed', 'Errors']);

/** Accepts the states of all object kinds. */
export const anyStateSchema = z.enum([
  ...new Set([
    ...nodeState.options,
    ...groupStateSchema.options,
    ...resourceState.options,
    ...networkState.options,
    ...interfaceState.options,
    ...nlbHostState.options,
    ...backupState.options,
  ]),
]);

/** The valid states for each object kind, used to reject expectations that name another kind's state. */
export const statesByKind = {
  node: nodeState.options,
  group: groupStateSchema.options,
  resource: resourceState.options,
  network: networkState.options,
  interface: interfaceState.options,
  nlbHost: nlbHostState.options,
  backup: backupState.options,
} as const;
