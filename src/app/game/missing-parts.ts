import { findEarlyTest, listOpenSymptoms, type ObjectiveView } from '#session';
import type { Game } from './game.ts';
import { describeSymptom } from './help/symptom-text.ts';
import { hidesSteps } from './own-run.ts';

/** More parts would push the other objectives off the screen. The rest follow as these are fixed. */
const MAX_PARTS = 3;

/** A guided lab names problems without being asked. */
export const isGuidedLab = ({ can, session }: Game): boolean => can.coach && session.level.coach === 'on';

/** Describes what an objective lacks. A guided lab, or one whose test came early, does so unless it is the task. */
export function describeMissingParts(game: Game, view: ObjectiveView): readonly string[] {
  if (hidesSteps(game)) return [];
  const isPuzzle =
    view.colleague?.state === 'flawed' || view.steps.some(({ solo, isDone }) => solo && !isDone);
  const { world } = game.session.frame();
  const isUnasked = isGuidedLab(game) || (game.can.hints && findEarlyTest(world) !== null);
  if ((isPuzzle || !isUnasked) && !(game.can.hints && view.isMissingRevealed)) return [];
  // An unfinished checklist already lists the later work.
  const count = view.steps.every(({ isDone }) => isDone) ? MAX_PARTS : 1;
  return listOpenSymptoms(world, view)
    .slice(0, count)
    .map((symptom) => describeSymptom(world, symptom));
}
