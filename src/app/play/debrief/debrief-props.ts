import type { ReactNode } from 'react';
import type { Session } from '#session';
import type { ModeId } from '../../game/modes.ts';

export interface DebriefViewProps {
  readonly session: Session;
  /** The mode in which the run was played or watched. */
  readonly mode: ModeId;
  /** A link to the previous page, when showing another person's run. */
  readonly back?: ReactNode;
  /** Further cards, shown below the timeline. */
  readonly children?: ReactNode;
  /** Present for the trainee's own run in a class. */
  readonly classRun?: {
    /** The class status, shown below the heading. */
    readonly panel: ReactNode;
    /** The controls that replace the retry buttons. */
    readonly retry: ReactNode;
    readonly hasClusterView: boolean;
    /** Whether the run is no longer graded, so that its findings can be shown before it ends. */
    readonly isReview?: boolean;
  };
}
