import type { World } from '../core/world.ts';
import { installTimesMs } from './kinds/part-behavior.ts';
import { getBayChartId, getDriveState, listBays } from './raid/drives.ts';
import { getRebuildSpan, listRaidDisks, type RaidDisk } from './raid/raid-sets.ts';
import { findPart, type Part } from './slots.ts';
import { DELIVERY_MINUTES } from './spares-cart.ts';
import type { Spare } from './world.ts';

export interface TimeSpan {
  readonly startedAt: number;
  readonly endsAt: number;
}

/** Lists the parts that have been inserted, but are not in service yet. */
export function listInstallations(world: World): readonly (TimeSpan & { readonly part: Part })[] {
  const arrays = new Set(listRaidDisks(world).map(({ array }) => array));
  const drives = new Map(
    [...arrays]
      .flatMap((array) => listBays(world, array))
      .filter((bay) => getDriveState(world, bay) === 'Starting')
      .map((bay) => [getBayChartId(bay), `${world.entities.device[bay.array]?.name}/bay${bay.number}`]),
  );
  return world.queue.flatMap(({ to, event, at }) => {
    const name = to === 'parts' ? String(event.part) : drives.get(to);
    const part = name === undefined ? undefined : findPart(world, name);
    return part === undefined ? [] : [{ part, startedAt: at - installTimesMs[part.kind], endsAt: at }];
  });
}

/** Returns the span of a set's rebuild. If several drives are rebuilding, it is that of the last to finish. */
export const findRebuild = (world: World, disk: RaidDisk): TimeSpan | undefined =>
  listBays(world, disk.array)
    .flatMap((bay) => (bay.drive?.receives?.disk === disk.id ? (getRebuildSpan(world, bay) ?? []) : []))
    .toSorted((a, b) => a.endsAt - b.endsAt)
    .at(-1);

export interface Delivery extends TimeSpan {
  readonly spare: Spare;
  /** Whether the part comes by freight, and so does not occupy the technician. */
  readonly isShipped: boolean;
}

/** Lists the parts that are on order, in the order of their arrival. */
export const listDeliveries = ({ queue }: World): readonly Delivery[] =>
  queue
    .filter(({ to }) => to === 'deliveries')
    .map(({ event: { spare, shippedAt }, at }) => ({
      spare: spare as Spare,
      isShipped: shippedAt !== undefined,
      startedAt: Number(shippedAt ?? at - DELIVERY_MINUTES * 60_000),
      endsAt: at,
    }));

/** Returns the part that the technician is fetching. */
export const findDelivery = (world: World): Delivery | undefined =>
  listDeliveries(world).find(({ isShipped }) => !isShipped);

export const isFirmwareUpdating = ({ queue }: World): boolean =>
  queue.some(({ event }) => event.type === 'FIRMWARE_UPDATED');

/** Whether a colleague has the virtual servers offline, to test a change or to roll it back. */
export const isRequestWorkRunning = ({ queue }: World): boolean =>
  queue.some(({ to, event }) => to === 'year' && event.type === 'WORK_ENDS');
