import { hours, type QueuedEvent, serializeCanonical } from '#kernel';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { Device } from '../hardware/world.ts';
import { getBayOfPart } from '../repair/kinds/drives.ts';
import { findRaidDiskOfBay } from '../repair/raid/raid-protection.ts';
import { listRaidDisks } from '../repair/raid/raid-sets.ts';
import { listDeviceParts, listParts } from '../repair/slots.ts';
import type { FaultOnTarget } from '../run/faults/possible-faults.ts';
import { faultTargetSets } from '../run/faults/target-sets.ts';
import { listClusterNodes } from '../windows/computers.ts';
import type { ThreatKind } from './event-kinds.ts';
import { listEvsGroups } from './event-pool.ts';
import { isConnected, toDeviceFailure, toPartFailure } from './hardware-failures.ts';
import { beginIncident, canOccur, isFirstFailure, toFeedFailure } from './incidents.ts';
import { selectEvenly } from './weighted-choice.ts';
import type { PlannedEvent, Threat } from './world.ts';
import { getYear } from './year-state.ts';

/** A year's build puts the quorum or MSDTC on LUN 1, and the first virtual server's databases on LUN 2. */
const [FIRST_LUN, DATA_LUN] = [1, 2];

export const findMainArray = (world: World): Device | undefined =>
  world.entities.device[listRaidDisks(world)[0]?.array ?? 'dev:'];

/** Lists the cluster nodes that host a virtual server, or those that host none. */
export const listNodes = (world: World, isActive: boolean) =>
  listClusterNodes(world).filter(
    ({ id }) => listEvsGroups(world).some(({ owner }) => owner === id) === isActive,
  );

const listNodeFailures = (world: World, isActive: boolean) =>
  listNodes(world, isActive)
    .flatMap(({ device }) => world.entities.device[device] ?? [])
    .map(toDeviceFailure);

const listDriveFailures = (world: World, lun: number) =>
  listParts(world)
    .filter(
      (part) => part.kind === 'drive' && findRaidDiskOfBay(world, getBayOfPart(world, part))?.number === lun,
    )
    .map(toPartFailure);

const possibleFailures: Readonly<
  Record<ThreatKind, (world: World, threat: Threat) => readonly FaultOnTarget[]>
> = {
  power: (world) =>
    rows(world, 'device')
      .filter(({ deviceKind, ports }) => deviceKind === 'powerFeed' && isConnected(world, ports))
      .map(({ name }) => toFeedFailure(name)),
  site: (world) => faultTargetSets.sites(world).map((target) => ({ fault: 'site', target })),
  device: (world, { model }) =>
    rows(world, 'device')
      .filter((one) => one.model === model && isConnected(world, one.ports))
      .map(toDeviceFailure),
  activeNode: (world) => listNodeFailures(world, true),
  standbyNode: (world) => listNodeFailures(world, false),
  driveWarning: (world) =>
    listDriveFailures(world, FIRST_LUN).map((one) => ({ ...one, fault: 'predictive' })),
  drive: (world) => listDriveFailures(world, DATA_LUN),
  supply(world) {
    const array = findMainArray(world);
    const parts = array === undefined ? [] : listDeviceParts(world, array);
    return parts
      .filter(({ kind, ports }) => kind === 'supply' && isConnected(world, ports))
      .map(toPartFailure);
  },
  // The public adapter is the one that has a default gateway.
  networkCard(world) {
    const owner = listEvsGroups(world)[0]?.owner;
    const nics = rows(world, 'nic').filter(({ node, gateway }) => node === owner && gateway !== '');
    return listParts(world)
      .filter(({ kind, ports }) => kind === 'networkCard' && nics.some(({ port }) => ports.includes(port)))
      .map(toPartFailure);
  },
};

/** Causes a planned failure, unless the design has nothing that it could strike, and schedules its follow-up. */
export function beginThreat(tx: Tx, event: QueuedEvent): void {
  const { world } = tx;
  const threat = event.threat as Extract<PlannedEvent, Threat>;
  const { kind, followUp } = threat;
  const roll = Number(event.roll);
  const candidates = possibleFailures[kind](world, threat)
    .filter((one) => canOccur(world, one) && isFirstFailure(world, one))
    .toSorted((a, b) => (serializeCanonical(a) < serializeCanonical(b) ? -1 : 1));
  const outside = getYear(world).rules.outside.find(({ source }) => source === kind);
  const durationMs = threat.hours === undefined ? outside?.durationMs : hours(threat.hours);
  const source = outside?.source ?? (durationMs === undefined ? 'hardware' : 'vendor');
  const origin = typeof event.follows === 'string' ? { follows: event.follows } : {};
  const follows =
    beginIncident(tx, selectEvenly(candidates, roll), { source, ...origin }, durationMs) ?? null;
  if (followUp !== undefined)
    tx.schedule('year', { type: 'THREAT', threat: followUp, roll, follows }, hours(followUp.afterHours));
}
