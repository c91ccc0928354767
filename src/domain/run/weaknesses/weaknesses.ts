import type { World } from '../../core/world.ts';
import { listScoredEvss } from '../../exchange/availability.ts';
import {
  exchangeMissingWeakness,
  exchangeVersionWeakness,
  nodeOffWeakness,
  nodePausedWeakness,
  serviceStoppedWeakness,
} from './node-weaknesses.ts';
import {
  affectGroupOffWeakness,
  failoverOffWeakness,
  immediateFailbackWeakness,
  noAntiAffinityWeakness,
  ownerExcludedWeakness,
  protocolDisabledWeakness,
  restartOffWeakness,
  singleHeartbeatNetworkWeakness,
} from './setting-weaknesses.ts';
import type { RemedyCommand, WeaknessSpec } from './weakness.ts';
import type { WeaknessId } from './weakness-id.ts';
import { singlePowerFeedWeakness, singleStoragePathWeakness } from './wiring-weaknesses.ts';

const specs: Readonly<Record<WeaknessId, WeaknessSpec>> = {
  nodePaused: nodePausedWeakness,
  nodeOff: nodeOffWeakness,
  serviceStopped: serviceStoppedWeakness,
  exchangeMissing: exchangeMissingWeakness,
  exchangeVersion: exchangeVersionWeakness,
  ownerExcluded: ownerExcludedWeakness,
  protocolDisabled: protocolDisabledWeakness,
  singleFeed: singlePowerFeedWeakness,
  singlePath: singleStoragePathWeakness,
  heartbeatsOff: singleHeartbeatNetworkWeakness,
  restartOff: restartOffWeakness,
  groupUnaffected: affectGroupOffWeakness,
  failoverOff: failoverOffWeakness,
  noAntiAffinity: noAntiAffinityWeakness,
  failbackAtOnce: immediateFailbackWeakness,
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
export function listWeaknesses(world: World): readonly Weakness[] {
  if (!listScoredEvss(world).some(({ users }) => users > 0)) return [];
  return weaknessIds.flatMap((weakness) =>
    specs[weakness].standing(world).map((subject) => ({ weakness, subject })),
  );
}

/** Whether the weakness still exists. */
export function hasWeakness(world: World, { weakness, subject }: Weakness): boolean {
  return specs[weakness].standing(world).includes(subject);
}

/** Returns the commands that would fix the weakness now, or an empty list if no fix is available. */
export function getRemedyCommands(world: World, { weakness, subject }: Weakness): readonly RemedyCommand[] {
  return specs[weakness].remedy(world, subject);
}
