import { isMoodle, type Platform } from './platforms.ts';
import type { LtiScore } from './result.ts';

const CANVAS_SUBMISSION = 'https://canvas.instructure.com/lti/submission';

/** Builds the body of an Assignment and Grade Services score request. */
export function buildScoreRequestBody(
  platform: Platform,
  userId: string,
  { points, progress }: LtiScore,
  submittedAtMs: number,
): object {
  // Platforms reject a timestamp that is older than their last change, so every retry gets a new one.
  const timestamp = new Date().toISOString();
  const score = { userId, scoreGiven: points, scoreMaximum: 100, activityProgress: progress, timestamp };
  if (progress === 'InProgress')
    return {
      ...score,
      // Moodle erases the grade unless it is FullyGraded. This is safe because Moodle counts no attempts.
      gradingProgress: isMoodle(platform) ? 'FullyGraded' : 'Pending',
      [CANVAS_SUBMISSION]: { new_submission: false, preserve_score: true },
    };
  // Canvas counts an attempt whenever this time changes, and compares it with the due date.
  const submittedAt = new Date(submittedAtMs).toISOString();
  return {
    ...score,
    gradingProgress: 'FullyGraded',
    submission: { submittedAt },
    [CANVAS_SUBMISSION]: { submitted_at: submittedAt },
  };
}
