import type { ReactNode } from 'react';
import type { Session } from '#session';

export interface DebriefViewProps {
  readonly session: Session;
  /** A link to the previous page, when showing another person's run. */
  readonly back?: ReactNode;
  /** Whether the run was a lab in an exam. */
  readonly isExam?: boolean;
  /** Present for the trainee's own run in a class. */
  readonly classRun?: {
    /** The class status, shown below the heading. */
    readonly panel: ReactNode;
    /** The controls that replace the retry buttons. */
    readonly retry: ReactNode;
    readonly hasClusterView: boolean;
  };
}
