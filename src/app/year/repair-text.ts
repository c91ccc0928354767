import type { IncidentStatus, World } from '#domain';
import { t } from '#i18n';
import { type Problem, previewRepair } from '#session';
import { describeDirections } from '../play/coach/directions.ts';
import { describeTask } from '../play/coach/task-text.ts';

export const toProblem = ({ source, faultKind, target, hit }: IncidentStatus): Problem => ({
  kind: 'fault',
  source,
  faultKind,
  target,
  hit,
});

/** Lists the steps of a repair. They are the ones that Help and the scripted operator take. */
export function describeRepair(world: World, problem: Problem): string {
  const goals = new Set(
    previewRepair(world, problem, world).map((one) => `${describeTask(world, one).goal}.`),
  );
  return goals.size === 0 ? t('year:consultant.noRepair') : [...goals].join(' ');
}

/** Adds the directions for the repair's main step, which is the first one after any moves. */
export function explainRepair(world: World, problem: Problem): string {
  const main = previewRepair(world, problem, world).find(({ type }) => type !== 'moveGroup');
  const { how = '', values = [] } = (main && describeDirections(world, main)) ?? {};
  const entries = values.map(({ label, value }) => `${label}: ${value}.`);
  return [describeRepair(world, problem), how, ...entries].join(' ').trim();
}
