import { type ClassSettings, DEFAULT_LAB_OPTIONS, getWeight, type RestartKind } from '#classroom';

export const getLabOptions = ({ options }: ClassSettings) => ({ ...DEFAULT_LAB_OPTIONS, ...options });

const countsPoints = ({ grading }: ClassSettings): boolean =>
  grading?.version === 2 && getWeight(grading) > 0;

/** Only the labs of a course or an LMS have a rule for attempts. A single class reports the current one. */
const countsAttempts = (settings: ClassSettings): boolean =>
  countsPoints(settings) && settings.grading?.rule !== undefined;

/** Whether reading the answer or rehearsing the run would change a grade. */
export const isGradedLab = (settings: ClassSettings): boolean =>
  countsAttempts(settings) || (countsPoints(settings) && settings.isCase === true);

export function getRestartKind(settings: ClassSettings): RestartKind {
  if (!countsAttempts(settings)) return 'free';
  return getLabOptions(settings).fixedSeed ? 'sameSeed' : 'newSeed';
}
