import type { LtiScore } from './result.ts';

const CANVAS_SUBMISSION = 'https://canvas.instructure.com/lti/submission';

/**
 * Builds the body of an Assignment and Grade Services score request.
 *
 * @param isNewSubmission whether Canvas counts an attempt. If none is left, it rejects the score.
 */
export function buildScoreRequestBody(
  userId: string,
  { points, progress }: LtiScore,
  submittedAtMs: number,
  isNewSubmission: boolean,
): object {
  const score = {
    userId,
    scoreGiven: points,
    scoreMaximum: 100,
    activityProgress: progress,
    // Unfinished work also has a grade. Canvas ignores a `Pending` score, and Moodle erases the grade.
    gradingProgress: 'FullyGraded',
    // Platforms reject a timestamp that is older than their last change, so every retry gets a new one.
    timestamp: new Date().toISOString(),
  };
  if (progress === 'InProgress') return { ...score, [CANVAS_SUBMISSION]: { new_submission: false } };
  // Canvas compares this time with the due date.
  const submittedAt = new Date(submittedAtMs).toISOString();
  return {
    ...score,
    submission: { submittedAt },
    [CANVAS_SUBMISSION]: { new_submission: isNewSubmission, submitted_at: submittedAt },
  };
}
