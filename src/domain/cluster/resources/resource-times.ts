import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isInformationStore } from '../resource-types/exchange-type-names.ts';
import { resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import type { Resource } from '../world.ts';
import { getVolumeCheckMs } from './volume-checks.ts';

/** Names a resource's own random stream, so that operating on one does not change the timing of others. */
const streamOf = (purpose: string, { resourceType, serial }: Resource): string =>
  `${purpose}:${resourceType}#${serial}`;

function drawTime(tx: Tx, resource: Resource, table: 'onlineMs' | 'offlineMs'): number {
  const { resourceType } = resource;
  const range = tx.world.timing[table][resourceType] ?? resourceTypeSpecs[resourceType][table];
  return tx.draw(streamOf(table, resource), range);
}

function checkMsOf(world: World, resource: Resource): number {
  const owner = world.entities.group[resource.group]?.owner;
  return owner === undefined ? 0 : getVolumeCheckMs(world, resource, owner);
}

/**
 * Returns the startup time in milliseconds, or null if the resource never reports online. Includes log replay
 * for a store that did not stop cleanly (E-48, E-49).
 */
export function sampleStartDurationMs(tx: Tx, resource: Resource, unclean: boolean): number | null {
  const { behaviour, replayMs } = resource;
  if (behaviour?.online === 'silent') return null;
  const base =
    (behaviour?.onlineAfterMs ?? drawTime(tx, resource, 'onlineMs')) + checkMsOf(tx.world, resource);
  if (replayMs > 0) return base + replayMs;
  return isInformationStore(resource) && unclean
    ? base + tx.draw(streamOf('logReplay', resource), tx.world.timing.logReplayMs)
    : base;
}

/** Returns the time for a clean stop in milliseconds, or null if the resource never responds. */
export function sampleStopDurationMs(tx: Tx, resource: Resource): number | null {
  const { behaviour, ailment } = resource;
  if (behaviour?.offline === 'silent' || ailment?.kind === 'hung') return null;
  return behaviour?.offlineAfterMs ?? drawTime(tx, resource, 'offlineMs');
}

/**
 * Whether a scripted resource reports its status often enough to stay pending indefinitely. The pending
 * timeout limits only the gap between reports.
 */
function keepsReporting({ behaviour, pendingTimeoutMs }: Resource): boolean {
  const reports = behaviour?.reportsEveryMs;
  return reports !== undefined && reports <= pendingTimeoutMs;
}

/**
 * Returns the startup timeout, or null if there is none. The Information Store never times out (E-47), and
 * neither does a disk that is being checked (H-4).
 */
export function getStartTimeoutMs(world: World, resource: Resource): number | null {
  const unlimited =
    isInformationStore(resource) ||
    checkMsOf(world, resource) > 0 ||
    (keepsReporting(resource) && resource.behaviour?.online !== 'silent');
  return unlimited ? null : resource.pendingTimeoutMs;
}

/** Returns the time after which a stopping resource is terminated, or null if there is no limit. */
export function getStopTimeoutMs(resource: Resource): number | null {
  const isResponsive = resource.behaviour?.offline !== 'silent' && resource.ailment?.kind !== 'hung';
  return isResponsive && keepsReporting(resource) ? null : resource.pendingTimeoutMs;
}
