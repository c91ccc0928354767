import { t } from '#i18n';
import type { LevelText } from '#levels';
import type { ObjectiveView } from '#session';
import { type Guidance, textGuidance } from './guidance.ts';

/**
 * States only the goal if the trainee should decide or diagnose on their own: when a colleague offers help or has
 * made a mistake, and in a solo objective or step. Returns null if the coach should lead.
 */
export function getSoloGuidance(
  view: ObjectiveView,
  text: LevelText['objectives'][string] | undefined,
): Guidance | null {
  const state = view.colleague?.state;
  const step = view.steps.find(({ isDone }) => !isDone);
  const create = (what: string, why: string | undefined, goal = text?.title ?? view.id): Guidance => ({
    ...textGuidance(what),
    goal,
    ...(why !== undefined && { why }),
    soloTask: state === 'flawed' ? `${view.id}/mistake` : view.id,
  });
  if (state === 'offered')
    return { ...create(t('coach:offer'), text?.why ?? text?.colleague?.offer), offeredObjective: view.id };
  if (state === 'flawed') return create(t('room:colleague.flawed'), text?.colleague?.check);
  if (view.isSolo) return create(t('coach:solo'), text?.why);
  return step?.solo ? create(t('coach:solo'), text?.why, text?.steps?.[step.id]) : null;
}
