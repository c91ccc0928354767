import type { Generated } from 'kysely';
import type {
  AdjustmentRecord,
  AttemptResult,
  ClassSettings,
  DeliveryProblem,
  HistoryRecord,
  InstructorCommandBody,
  LogEntry,
  Poll,
  ReportedDeskState,
  TeamEvent,
  TeamRole,
} from '#classroom';
import type { ExamEvidence, LabRun, StoredExamSettings, TimedExamAction, UnverifiedLabDecision } from '#exam';
import type { CompiledLevel } from '#levels';
import type { Workspace } from '#session';
import type { ExamSessionContent } from '../exam/exam-content.ts';
import type { analyzeAttempt } from '../verifier/analyze-attempt.ts';
import type { Json } from './json.ts';

/** When a team member was first present in an unfinished attempt, in wall-clock ms, by attempt number. */
export type Attendance = Readonly<Record<number, number>>;

/** Only the build that has stored an analysis reads it, so its shape can change without a migration. */
export type Analysis = NonNullable<Awaited<ReturnType<typeof analyzeAttempt>>>;

/** A Boolean that is stored as 0 or 1. */
type Flag = number;

interface OfSeat {
  seat: string;
  class: string;
}

/** The schema after the latest migration. The migrations define the keys and explain the columns. */
export interface Tables {
  classes: {
    id: string;
    pin: string;
    created: number;
    settings: Json<ClassSettings>;
    orders: number;
    locked: Generated<Flag>;
  };
  seats: {
    id: string;
    class: string;
    name: string;
    called: string;
    token: string;
    seed: number;
    joined: number;
    code_salt: Generated<string>;
  };
  seat_sessions: OfSeat & { token: string };
  seat_requests: { token: string; class: string; name: string; seen: number; admitted: string | null };
  activity_seats: OfSeat & { trainee: string };
  trainee_details: OfSeat & { student_id: string; email: string };
  levels: { hash: string; body: Json<CompiledLevel> };
  seat_scripts: OfSeat & { level: string; body: Json<Workspace> };
  seat_levels: OfSeat & { body: Json<CompiledLevel> };
  orders: { class: string; n: number; id: string; given: number; body: Json<InstructorCommandBody> };
  pieces: OfSeat & { attempt: number; first: number; last: number; entries: Json<readonly LogEntry[]> };
  states: OfSeat & { body: Json<ReportedDeskState> };
  past_states: OfSeat & { next: number; body: Json<ReportedDeskState> };
  attempt_results: OfSeat & { attempt: number; body: Json<AttemptResult> };
  attempt_analyses: OfSeat & {
    attempt: number;
    ending: string;
    build: string;
    basis: string;
    body: Json<Analysis>;
  };
  checkpoints: OfSeat & { heard: number; body: Json<ReportedDeskState>; result: Json<AttemptResult> | null };
  adjustments: OfSeat & { activity: string; n: number; body: Json<AdjustmentRecord> };
  history: { class: string; n: number; body: Json<HistoryRecord> };
  polls: { class: string; body: Json<Poll>; expires: number };
  votes: OfSeat & { module: string; screen: string; choice: string };

  teams: OfSeat & { size: number; host: TeamRole; version: number; events: number };
  team_members: OfSeat & {
    team: string;
    role: TeamRole;
    visit: string;
    seen: number;
    attendance: Json<Attendance>;
    /** Whether the member has done anything, by attempt number. */
    activity: Json<Readonly<Record<number, boolean>>>;
  };
  team_events: OfSeat & {
    n: number;
    id: string;
    body: Json<Omit<TeamEvent, 'n' | 'id'>>;
    seq: number | null;
  };

  exams: { class: string; settings: Json<StoredExamSettings>; paper: Json<ExamSessionContent> };
  exam_seats: OfSeat & {
    seed: number;
    salt: number;
    begun: number | null;
    extra: number;
    heard: number | null;
    /** An index into `lateWorkStates`. */
    late: number;
  };
  exam_acts: OfSeat & { seq: number; arrived: number; act: Json<TimedExamAction> };
  exam_runs: OfSeat & { room: string; late: Flag; arrived: number; run: Json<LabRun> };
  exam_results: OfSeat & {
    version: number;
    code: string;
    made: number;
    basis: string;
    evidence: Json<ExamEvidence>;
  };
  exam_appeals: OfSeat & { task: string; made: number; said: string; answer: string | null };
  exam_withdrawn: { class: string; task: string; made: number; why: string };
  exam_lab_decisions: OfSeat & { room: string; decision: UnverifiedLabDecision };

  facts: { name: string; value: string };
  instructors: { id: string; name: string; login: string; password: string };
  instructor_sessions: { token: string; expires: number; instructor: string };

  lti_seats: {
    seat: string;
    platform: string;
    learner: string;
    line_item: string;
    seen: string;
    result: string;
    sent: string;
    submitted: Generated<number>;
    rejections: Generated<number>;
    retry_at: Generated<number>;
    problem: Json<DeliveryProblem> | null;
    regrade_until: Generated<number>;
  };
  lti_nonces: { nonce: string; until: number };
}

/** Tables that have both a `seat` and a `class` column. */
export const SEAT_TABLES = [
  'seat_sessions',
  'activity_seats',
  'trainee_details',
  'seat_levels',
  'seat_scripts',
  'pieces',
  'states',
  'past_states',
  'attempt_results',
  'attempt_analyses',
  'checkpoints',
  'adjustments',
  'teams',
  'team_members',
  'team_events',
  'votes',
  'exam_seats',
  'exam_acts',
  'exam_runs',
  'exam_results',
  'exam_appeals',
  'exam_lab_decisions',
] as const;

/** Tables that have a `class` column. */
export const CLASS_TABLES = [
  ...SEAT_TABLES,
  'seat_requests',
  'orders',
  'history',
  'polls',
  'exam_withdrawn',
  'exams',
  'seats',
] as const;

/** Every table that belongs in a backup. A PostgreSQL database may also hold other applications' tables. */
export const DATA_TABLES: readonly (keyof Tables)[] = [
  ...CLASS_TABLES,
  'classes',
  'levels',
  'facts',
  'instructors',
  'instructor_sessions',
  'lti_seats',
  'lti_nonces',
];

export const isDataTable = (name: string): name is keyof Tables =>
  DATA_TABLES.some((table) => table === name);
