import { earnsMark, getLevelActivity, getTimedResult, type Session } from '#session';
import { addRunToProgress } from '../platform/progress/progress.ts';
import type { AppServices } from '../platform/services.ts';
import type { Autosaver } from './autosave.ts';
import { prepareDesignScores } from './design-scores/prepare-design-scores.ts';
import { getEffortStore } from './run-stores.ts';

/**
 * When the run ends, adds its result to the user's progress and schedules a review. Ignores runs that have
 * already ended. Returns a function that unsubscribes.
 */
export function recordResultOnEnd(services: AppServices, session: Session, autosaver: Autosaver): () => void {
  const isRunning = () => session.frame().world.goal.outcome === 'running';
  if (!isRunning()) return () => {};
  const stop = session.subscribe(() => {
    if (isRunning()) return;
    stop();
    // The report plays the reference solution to compute par, so defer it until after this frame.
    setTimeout(async () => {
      await prepareDesignScores(services.storage, session);
      const report = session.report();
      const effort = report.outcome === 'won' ? getEffortStore(session).get() : null;
      const records = {
        bestTime: getTimedResult(session, report),
        hasMark: earnsMark(report),
        ownBest: effort && { userMs: report.lostUserMs, seconds: effort.seconds },
      };
      // Save the finished run first. Otherwise a reload could finish it again and count it twice.
      await autosaver.flush();
      void services.progress.change((current) =>
        addRunToProgress(current, session.level.id, report, records),
      );
      if (!getLevelActivity(session.level).isReviewed) return;
      import('../platform/progress/schedule-level-review.ts').then(
        ({ scheduleLevelReview }) => scheduleLevelReview(services, session.level.id, report),
        // The import can fail offline. The review is then scheduled the next time the level is played.
        () => {},
      );
    }, 0);
  });
  return stop;
}
