import type { World } from '#domain';
import { isSameExceptForTime } from '#domain/selectors';
import { type ClusterActivity, getActivity } from './activity.ts';
import { buildClusterViewModel } from './build-view-model.ts';
import type { Disclosure } from './disclosure.ts';
import { findLatestRecovery, type Recovery } from './phases.ts';
import type { ClusterViewModel } from './view-model.ts';

/** The content of the cluster view and its phase strip. The strip's content is null if internals are hidden. */
export interface ClusterSnapshot {
  readonly model: ClusterViewModel;
  readonly recovery: Recovery | null;
  readonly activity: ClusterActivity | null;
}

const cache = new WeakMap<Disclosure, { readonly world: World; readonly snapshot: ClusterSnapshot }>();

/** Projects the world. The result keeps its identity for as long as only the clock advances. */
export function getClusterSnapshot(world: World, disclosure: Disclosure): ClusterSnapshot {
  const cached = cache.get(disclosure);
  if (cached !== undefined && isSameExceptForTime(cached.world, world)) return cached.snapshot;
  const model = buildClusterViewModel(world, disclosure);
  const snapshot = disclosure.internals
    ? withPhases(world, model)
    : { model, recovery: null, activity: null };
  cache.set(disclosure, { world, snapshot });
  return snapshot;
}

function withPhases(world: World, model: ClusterViewModel): ClusterSnapshot {
  const [recovery, activity] = [findLatestRecovery(world), getActivity(world, model)];
  const hasSucceeded = recovery?.phases.at(-1)?.endedAt != null && recovery.phases.at(-1)?.hasFailed !== true;
  // A recovery that succeeded earlier must not appear to describe the current outage.
  return {
    model,
    activity,
    recovery: hasSucceeded && activity.isStuck && model.users.affected > 0 ? null : recovery,
  };
}
