import type { ClassRecord, DeskOverview } from '#classroom';
import type { Solution } from '../support/class/solution.ts';

/** `center.json`: the credentials for a release's `classes.db`, and the results that the release reported. */
export interface ServerFixture {
  readonly recordedAt: number;
  readonly password: string;
  readonly signingKey: string;
  readonly class: ClassRecord;
  readonly desks: readonly DeskOverview[];
  readonly sitting: ClassRecord;
  /** Seat tokens by name. */
  readonly tokens: Readonly<Record<string, string>>;
  /** The commands that complete the unfinished class runs and the unfinished exam lab. */
  readonly remaining: { readonly class: Solution; readonly lab: Solution };
  /** A question that all candidates left unanswered. */
  readonly missedQuestion: string;
  readonly certificateCode: string;
}

/** A lab that a trainee has started, and the commands that complete it. */
export interface RunningLab {
  readonly token: string;
  readonly remaining: Solution;
}

/** `courses.json`: the courses in a release's `classes.db`, and the responses that the release gave. */
export interface CourseFixture {
  /** A course with homework, a finished quiz, a running lab, a running quiz and a custom exam. */
  readonly course: ClassRecord;
  readonly lab: RunningLab;
  /** The seat token for the running quiz. */
  readonly quizToken: string;
  /** LTI launches, and the page that each one opened. */
  readonly launches: readonly { readonly claims: Record<string, unknown>; readonly hash: string }[];
  readonly ltiLab: RunningLab;
  /** The instructor API's responses, by path. */
  readonly responses: Readonly<Record<string, object>>;
}
