import type { World } from '../../core/world.ts';
import { servingEvss } from '../../exchange/service.ts';
import { exchangeMissing, nodeOff, nodePaused, serviceStopped } from './node-weaknesses.ts';
import {
  failbackAtOnce,
  failoverOff,
  groupUnaffected,
  heartbeatsOff,
  ownerExcluded,
  protocolDisabled,
  restartOff,
} from './setting-weaknesses.ts';
import type { Remedy, WeaknessId, WeaknessSpec } from './weakness.ts';
import { singleFeed, singlePath } from './wiring-weaknesses.ts';

const specs: Readonly<Record<WeaknessId, WeaknessSpec>> = {
  nodePaused,
  nodeOff,
  serviceStopped,
  exchangeMissing,
  ownerExcluded,
  protocolDisabled,
  singleFeed,
  singlePath,
  heartbeatsOff,
  restartOff,
  groupUnaffected,
  failoverOff,
  failbackAtOnce,
};

/** All weakness IDs, in display order. */
export const weaknessIds = Object.keys(specs) as readonly WeaknessId[];

/** A weakness found on a specific object. */
export interface Weakness {
  readonly weakness: WeaknessId;
  /** The name of the affected node, device, network, group or resource. */
  readonly subject: string;
}

/**
 * Lists the current weaknesses that would make the next failure worse. The list is empty until an EVS with
 * users enters service.
 */
export function weaknesses(world: World): readonly Weakness[] {
  if (!servingEvss(world).some(({ users }) => users > 0)) return [];
  return weaknessIds.flatMap((weakness) =>
    specs[weakness].standing(world).map((subject) => ({ weakness, subject })),
  );
}

/** Whether the weakness still exists. */
export function standsWeak(world: World, { weakness, subject }: Weakness): boolean {
  return specs[weakness].standing(world).includes(subject);
}

/** Returns the commands that would fix the weakness now, or an empty list if no fix is available. */
export function remedyOf(world: World, { weakness, subject }: Weakness): readonly Remedy[] {
  return specs[weakness].remedy(world, subject);
}
