import { type ClassSettings, DEFAULT_LAB_OPTIONS, getWeight, type RestartKind } from '#classroom';

export const getLabOptions = ({ options }: ClassSettings) => ({ ...DEFAULT_LAB_OPTIONS, ...options });

/** Whether reading the answer, restarting or rehearsing the run would change a grade. */
export const isGradedLab = ({ grading }: ClassSettings): boolean =>
  grading?.version === 2 && getWeight(grading) > 0;

export function getRestartKind(settings: ClassSettings): RestartKind {
  if (!isGradedLab(settings)) return 'free';
  return getLabOptions(settings).fixedSeed ? 'sameSeed' : 'newSeed';
}
