import { getLevelActivity } from '../activities.ts';
import { getReferenceRun } from '../scoring/reference-run.ts';
import type { Session } from '../session-types.ts';
import { isSandbox } from './sandbox-repairs.ts';

/** Whether a level hides its causes, so that only the third hint can use the next step (H6). */
export const hidesCauses = ({ level }: Session): boolean => getLevelActivity(level).coach !== 'steps';

/** Whether Help can find a next step. It needs a sandbox, or a lab or case whose solution works. */
export const canPlanHelp = (session: Session): boolean =>
  isSandbox(session.frame().world) ||
  (getLevelActivity(session.level).coach !== 'none' && getReferenceRun(session) !== null);
