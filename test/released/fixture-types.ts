import type { ClassRecord, DeskOverview, TeamEvent } from '#classroom';
import type { CourseTestResults } from '#exam';
import type { ScormVersion } from '#lms';
import type { ExamRecord } from '../../src/app/study/exam/exam-record.ts';
import type { Solution } from '../support/class/solution.ts';
import type { PackageContent } from '../support/lms/mock-browser.ts';
import type { MoodleActivity } from '../support/lms/moodle-activity.ts';

/** The LMS's URL identifies its users and courses, so the mock must always listen on the same port. */
export const LMS_PORT = 18265;

/** The positions of the activities that are still running in the recorded course. */
export const [RUNNING_LAB, RUNNING_QUIZ, RUNNING_CHALLENGE] = [2, 3, 5];

/** The positions of the recorded course's last activities, since rules version 13. */
export const [FINISHED_TEAM_LAB, RUNNING_TEAM_LAB, YEAR, SANDBOX_LAB] = [6, 7, 8, 9];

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

/** A lab that a team has started, and the commands that complete it. */
export interface RunningTeamLab {
  /** The seat token of each member. */
  readonly tokens: readonly string[];
  /** The messages and commands that the members have sent. */
  readonly events: readonly TeamEvent[];
  readonly remaining: Solution;
}

/** `courses.json`: the courses in a release's `classes.db`, and the responses that the release gave. */
export interface CourseFixture {
  /**
   * A course with homework, a finished quiz, a running lab, a running quiz and a custom exam. Since rules
   * version 12, a design challenge follows, and the last activity is a lab from the sandbox. Since rules
   * version 13, two team labs and a year precede that lab, in which one grade is voided.
   */
  readonly course: ClassRecord;
  readonly lab: RunningLab;
  /** The seat token for the running quiz. */
  readonly quizToken: string;
  /** A design challenge with a tested design, and the commands that submit a gold design. */
  readonly challenge?: RunningLab;
  readonly team?: RunningTeamLab;
  /** A year in its first quarter, and the commands that take it into the second. */
  readonly year?: RunningLab;
  /** The dashboard's figures for a finished year and for the running one. */
  readonly yearResults?: readonly DeskOverview['row'][];
  /** LTI launches, and the page that each one opened. */
  readonly launches: readonly { readonly claims: Record<string, unknown>; readonly hash: string }[];
  readonly ltiLab: RunningLab;
  /** The instructor API's responses, by path. */
  readonly responses: Readonly<Record<string, object>>;
}

/** `assessments.json`, since rules version 15: a course with a roster, a pretest and a posttest. */
export interface AssessmentFixture {
  readonly course: ClassRecord;
  /** The trainees who have joined, with their personal codes. */
  readonly trainees: readonly { readonly name: string; readonly code: string; readonly token: string }[];
  readonly results: CourseTestResults;
}

/** A run in a SCORM package. */
export interface ScormRunFixture {
  readonly at: number;
  readonly commands: number;
  readonly outcome: string;
  /** The remaining commands in the solution. */
  readonly remaining: Solution['entries'];
  readonly final: { readonly medal: string; readonly lostUserMs: number };
}

/** `scorm/*.json`: the data that a release stored in the LMS and the browser, and the results that it calculated. */
export interface ScormFixture {
  readonly version: ScormVersion;
  readonly content: PackageContent;
  readonly stored: MoodleActivity['stored'];
  readonly result: MoodleActivity['result'];
  readonly runs: Readonly<Record<string, ScormRunFixture>>;
  readonly exam?: { readonly record: ExamRecord; readonly points: number };
  readonly browser?: Readonly<Record<string, unknown>>;
}
