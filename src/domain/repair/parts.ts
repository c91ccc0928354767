import type { Severity } from '../core/domain-event.ts';
import { rows, withoutFields } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { cableBehavior } from './kinds/cables.ts';
import { cacheBatteryBehavior } from './kinds/cache-batteries.ts';
import { driveBehavior } from './kinds/drives.ts';
import type { PartBehavior, PartState } from './kinds/part-behavior.ts';
import { portPartBehavior } from './kinds/port-parts.ts';
import { getDriveState } from './raid/drives.ts';
import { findPart, type Part } from './slots.ts';
import type { PartKind } from './world.ts';

export const partBehaviors: Readonly<Record<PartKind, PartBehavior>> = {
  drive: driveBehavior,
  supply: portPartBehavior,
  controller: portPartBehavior,
  battery: cacheBatteryBehavior,
  networkCard: portPartBehavior,
  hba: portPartBehavior,
  scsiCard: portPartBehavior,
  cable: cableBehavior,
};

/** Returns the actual state of a part, which its LED does not always reveal. */
export const getPartState = (world: World, part: Part): PartState =>
  partBehaviors[part.kind].getState(world, part);

/** Whether the slot holds a part that has not failed, even if that part is not in service yet. */
export const isPartWorking = (world: World, part: Part): boolean =>
  !['Failed', 'Absent'].includes(getPartState(world, part));

/** Whether a part has been inserted but is not in service yet. A charging cache battery does not count. */
export const isAnyPartStarting = (world: World): boolean =>
  rows(world, 'port').some(
    ({ service, looseCable }) => service === 'starting' || looseCable?.isBeingInstalled,
  ) ||
  rows(world, 'device').some(({ bays = [] }) => bays.some((bay) => getDriveState(world, bay) === 'Starting'));

/** Whether someone has attached a tag that marks the part for replacement. */
export const isPartTagged = (world: World, { device, slot }: Part): boolean =>
  world.entities.device[device]?.taggedSlots?.includes(slot) === true;

export function setPartTag(tx: Tx, part: Part, isTagged: boolean): void {
  if (isPartTagged(tx.world, part) === isTagged) return;
  const device = tx.get('device', part.device);
  const others = (device.taggedSlots ?? []).filter((slot) => slot !== part.slot);
  const taggedSlots = isTagged ? [...others, part.slot] : others;
  tx.put('device', device.id, {
    ...withoutFields(device, 'taggedSlots'),
    ...(taggedSlots.length > 0 && { taggedSlots }),
  });
}

type PartEventType =
  `part.${'failed' | 'predictive' | 'inputLost' | 'inputRestored' | 'removed' | 'installed' | 'tagged'}`;

export function emitPartEvent(tx: Tx, type: PartEventType, part: Part, severity?: Severity): void {
  const node = rows(tx.world, 'node').find(({ device }) => device === part.device)?.name ?? '';
  tx.emit(type, part.name, { part: part.name, device: tx.get('device', part.device).name, node }, severity);
}

/** The parts whose failure a management agent reports. A cache battery has an event of its own (HW-42). */
const monitoredKinds: readonly PartKind[] = ['drive', 'supply', 'controller'];

export function reportFailure(tx: Tx, part: Part): void {
  if (part.kind === 'supply') for (const id of part.ports) tx.patch('port', id, { isReportedDown: true });
  if (monitoredKinds.includes(part.kind)) emitPartEvent(tx, 'part.failed', part, 'warning');
}

export function finishInstalling(tx: Tx, name: string): void {
  const part = findPart(tx.world, name);
  if (part !== undefined) partBehaviors[part.kind].finishInstalling?.(tx, part);
}
