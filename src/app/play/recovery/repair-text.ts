import type { IncidentStatus, World } from '#domain';
import { t } from '#i18n';
import { type Problem, previewRepair } from '#session';
import { describeDirections, describeTask } from '../coach/directions.ts';
import { formatPartName } from '../rack-room/part-text.ts';

export const toProblem = ({ source, faultKind, target, hit }: IncidentStatus): Problem => ({
  kind: 'fault',
  source,
  faultKind,
  target,
  hit,
});

/** Lists the steps of a repair. They are the ones that Help and the scripted operator take. */
export function describeRepair(world: World, problem: Problem): string {
  // The steps of a replacement depend on the spares cart, but its goal does not.
  if (problem.kind === 'fault' && problem.target.kind === 'part')
    return t('year:consultant.replace', { part: formatPartName(problem.hit) });
  const steps = [...previewRepair(world, problem, world)];
  const goals = new Set(steps.map((step) => `${describeTask(step.world, step.command).goal}.`));
  if (steps.at(-1)?.command.type === 'offlineResource') goals.add(t('year:consultant.bringOnline'));
  return goals.size === 0 ? t('year:consultant.noRepair') : [...goals].join(' ');
}

/** Adds the directions for the repair's main step, which is the first one after any moves. */
export function explainRepair(world: World, problem: Problem): string {
  const main = [...previewRepair(world, problem, world)].find(({ command }) => command.type !== 'moveGroup');
  const { how = '', values = [] } = (main && describeDirections(main.world, main.command)) ?? {};
  const entries = values.map(({ label, value }) => `${label}: ${value}.`);
  return [describeRepair(world, problem), how, ...entries].join(' ').trim();
}
