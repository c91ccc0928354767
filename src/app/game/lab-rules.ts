import { type ClassSettings, DEFAULT_LAB_OPTIONS, getWeight, type RestartKind } from '#classroom';
import type { Session } from '#session';

export const getLabOptions = ({ options }: ClassSettings) => ({ ...DEFAULT_LAB_OPTIONS, ...options });

/** Whether reading the answer, restarting or rehearsing the run would change a grade. */
export const isGradedLab = ({ grading }: ClassSettings): boolean =>
  grading?.version === 2 && getWeight(grading) > 0;

/** Whether a run was in progress during an upgrade, so that the rules changed under the trainee. */
export const spansUpgrade = (session: Session): boolean =>
  session.base !== null && session.frame().world.goal.outcome === 'running';

export function getRestartKind(settings: ClassSettings, session: Session): RestartKind {
  if (!isGradedLab(settings) || spansUpgrade(session)) return 'free';
  return getLabOptions(settings).fixedSeed ? 'sameSeed' : 'newSeed';
}
