import type { LevelText } from './text-schema.ts';

/** Identifies a colleague's mistake within a level. */
export interface ColleagueMistakeRef {
  readonly objective: string;
  readonly mistake: string;
}

export const findMistakeText = (text: LevelText | null, { objective, mistake }: ColleagueMistakeRef) =>
  text?.objectives[objective]?.colleague?.mistakes[mistake];

/** Replaces the hints of each objective that waits for one of these mistakes to be corrected. */
export function withMistakeHints(text: LevelText, mistakes: readonly ColleagueMistakeRef[]): LevelText {
  const replaced = mistakes.flatMap((one) => {
    const [objective, mistake] = [text.objectives[one.objective], findMistakeText(text, one)];
    if (objective === undefined || mistake === undefined) return [];
    const hints = [mistake.clue, mistake.summary, mistake.fix];
    return [[one.objective, { ...objective, hints }] as const];
  });
  return { ...text, objectives: { ...text.objectives, ...Object.fromEntries(replaced) } };
}
