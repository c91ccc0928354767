import type {
  ActivitySchedule,
  ClassSettings,
  CourseSettings,
  GradingPolicy,
  LabOptions,
  QuizSelection,
} from '#classroom';

type CommonFields = Pick<ClassSettings, 'title' | 'owner' | 'keptUntil'>;

interface ActivityFields extends CommonFields, Pick<ClassSettings, 'parent' | 'seeds'> {
  /** The title of the level, quiz or exam, by language. */
  readonly titles: Readonly<Record<string, string>>;
  readonly grading?: GradingPolicy;
  readonly schedule?: ActivitySchedule;
}

interface ExamSessionFields extends ActivityFields {
  readonly examId: string;
  /** When the results and certificates expire, in wall-clock ms. It takes precedence over `keptUntil`. */
  readonly resultsKeptUntil: number;
}

export interface ClassLabDefinition
  extends ActivityFields,
    Pick<
      ClassSettings,
      | 'levelId'
      | 'levelHash'
      | 'levelDigest'
      | 'simVersion'
      | 'isCase'
      | 'isTeamLab'
      | 'isChallenge'
      | 'year'
      | 'seedPool'
      | 'clock'
      | 'teamSize'
    > {
  readonly kind: 'lab';
  readonly options?: LabOptions;
}

export interface ExamDefinition extends ExamSessionFields {
  readonly kind: 'exam';
}

interface QuizDefinition extends ExamSessionFields, QuizSelection {
  readonly kind: 'quiz';
}

interface CourseDefinition extends CommonFields, CourseSettings {
  readonly kind: 'course';
  readonly keptUntil: number;
}

export type ActivityDefinition = ClassLabDefinition | QuizDefinition | ExamDefinition;
export type ClassDefinition = ActivityDefinition | CourseDefinition;

/** The fields that a class receives when it is stored. */
interface StoredFields {
  readonly id: string;
  readonly pin: string;
  /** The creation time, in wall-clock ms. */
  readonly created: number;
  /** Admission is closed to new trainees. */
  readonly isLocked?: true;
}

/** A lab, quiz, exam or course. `class-format.ts` converts it to and from its stored and wire format. */
export type AnyClass = StoredFields & ClassDefinition;
export type Lab = StoredFields & ClassLabDefinition;
export type ExamSession = StoredFields & (QuizDefinition | ExamDefinition);
/** A class that trainees work in, either on its own or as part of a course. */
export type Activity = Lab | ExamSession;
/** A list of activities. Its seats are the course's trainees. See ADR 0016. */
export type Course = StoredFields & CourseDefinition;

/** A seat and the class that it belongs to. */
export interface SeatIn<Class extends AnyClass = AnyClass> {
  readonly id: string;
  readonly classId: string;
  readonly name: string;
  readonly seed: number;
  readonly class: Class;
}

export const isExamSession = (one: AnyClass | null): one is ExamSession =>
  one?.kind === 'quiz' || one?.kind === 'exam';

/** A pretest precedes the teaching, so its incorrect answers are not mistakes. */
export const isPretest = (one: AnyClass): boolean => one.kind === 'quiz' && one.assessment === 'pretest';

export const isLabSeat = (seat: SeatIn | null): seat is SeatIn<Lab> => seat?.class.kind === 'lab';

export const isCourseSeat = (seat: SeatIn | null): seat is SeatIn<Course> => seat?.class.kind === 'course';

export const isExamSeat = (seat: SeatIn | null): seat is SeatIn<ExamSession> =>
  seat !== null && isExamSession(seat.class);

/** Whether a class belongs to a course that is joined by PIN. Trainees enter it only through that course. */
export const hasParentCourse = (one: AnyClass): boolean => one.kind !== 'course' && one.parent !== undefined;

/** Returns the IDs of a class and, if it is a course, of its activities. */
export const listClassIds = (one: AnyClass): readonly string[] =>
  one.kind === 'course' ? [...one.activities, one.id] : [one.id];

/** Sets the time at which a class and its results expire. */
export const withExpiry = <Class extends AnyClass>(one: Class, keptUntil: number): Class => ({
  ...one,
  keptUntil,
  ...(isExamSession(one) && { resultsKeptUntil: keptUntil }),
});
