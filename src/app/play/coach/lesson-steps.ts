import { type Disclosure, findCurrentPhase, getClusterSnapshot, type Phase } from '#cluster-view';
import type { World } from '#domain';
import { isObjectiveUnlocked, listWork } from '#domain/selectors';
import { hasOutage, needsOnlyTime } from '#session';

/** A moment in a guided lab that the coach explains before the clock continues. */
export type LessonStep = { readonly key: string } & (
  | { readonly id: 'test' }
  | {
      readonly id: 'heartbeats' | 'arbitration' | 'start' | 'replay';
      readonly phase: Phase;
      /** The `data-selection` value of the object to highlight in the cluster view. */
      readonly target: string;
    }
);

/** Returns the step before a lab's own failure, if nothing else remains to be done or awaited. */
function findTestStep(world: World): LessonStep | null {
  const current = world.goal.objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));
  if (current?.predicate.kind !== 'faultSurvived') return null;
  const isAhead = world.entities.fault[`fault:${current.predicate.fault}`]?.hit === null;
  return isAhead && needsOnlyTime(world) && listWork(world).length === 0
    ? { id: 'test', key: `test:${current.id}` }
    : null;
}

/** Whether only waiting remains after this step, so that the clock skips to the end of the failover. */
export const isLastLessonStep = ({ id }: LessonStep, isSimple: boolean): boolean =>
  id === (isSimple ? 'start' : 'replay');

/** Returns the current step. The simple diagram has no resources, so it omits the replay of the logs. */
export function findLessonStep(world: World, disclosure: Disclosure, isSimple: boolean): LessonStep | null {
  if (world.goal.outcome !== 'running') return null;
  if (!hasOutage(world)) return findTestStep(world);
  const { model, recovery, activity } = getClusterSnapshot(world, disclosure);
  const phase =
    recovery?.kind === 'nodeFailure' && activity?.isStuck === false ? findCurrentPhase(recovery) : undefined;
  if (phase === undefined) return null;
  const toStep = (id: Exclude<LessonStep['id'], 'test'>, target: string): LessonStep => ({
    id,
    key: `${id}:${recovery?.phases[0]?.startedAt}`,
    phase,
    target,
  });
  if (phase.id === 'arbitration') return toStep(phase.id, 'quorum:quorum');
  if (phase.id === 'start')
    return toStep(
      activity?.code === 'replayingLogs' && !isSimple ? 'replay' : phase.id,
      `group:${recovery?.group}`,
    );
  const silent = model.nodes.find(({ isSilent }) => isSilent);
  return phase.id === 'heartbeats' && silent !== undefined ? toStep(phase.id, `node:${silent.id}`) : null;
}
