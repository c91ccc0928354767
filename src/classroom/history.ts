import { z } from 'zod/mini';
import { readonlyArray, readonlyObject } from '#schema';
import { type GradingRule, gradingRules } from './class-record.ts';
import type { ActivityKind } from './course-plan.ts';
import { createTextLineSchema, MAX_TEXT_LENGTH } from './fields.ts';

/** Validates the query of a request to remove a seat. A grade is voided only on request. */
export const removalOptionsSchema = z.object({
  grade: z._default(z.enum(['keep', 'void']), 'keep'),
  reason: z.optional(createTextLineSchema(MAX_TEXT_LENGTH)),
});
export type RemovalOptions = z.infer<typeof removalOptionsSchema>;

/** The grade that is at stake if a seat in a lab, quiz or exam is removed. */
const gradeAtStakeSchema = readonlyObject({
  /** The calculated grade from 0 to 100, with unfinished work graded as it stands, or null. */
  percent: z.nullable(z.number()),
  /** Whether the trainee stays in a course or an LMS, where a grade can outlast their seat. */
  canKeepGrade: z.boolean(),
  /** The grade that the gradebook shows. Absent if it shows none. */
  current: z.exactOptional(
    readonlyObject({ percent: z.number(), source: z.enum(['work', 'kept', 'override']) }),
  ),
  /** A grade that was kept earlier. Keeping the grade leaves it in effect, and voiding the grade ends it. */
  kept: z.exactOptional(z.number()),
});

export const removalPreviewSchema = readonlyObject({
  ...gradeAtStakeSchema.shape,
  /** Present for a team, with the grade of each member. The other fields then describe the first one. */
  members: z.exactOptional(readonlyArray(readonlyObject({ ...gradeAtStakeSchema.shape, name: z.string() }))),
});
export type RemovalPreview = z.infer<typeof removalPreviewSchema>;

/** The history stores names, because a removed activity or trainee cannot be looked up. */
export interface HistoryActivity {
  readonly id: string;
  readonly kind: ActivityKind;
  readonly levelId: string;
  /** The title, by language. */
  readonly titles: Readonly<Record<string, string>>;
}

const historyTraineeSchema = readonlyObject({
  id: z.string(),
  name: z.string(),
});
type HistoryTrainee = z.infer<typeof historyTraineeSchema>;

/** Someone whose data a course or class stores. `removedAt` is present if they are no longer in it. */
export const storedTraineeSchema = readonlyObject({
  ...historyTraineeSchema.shape,
  removedAt: z.exactOptional(z.number()),
});
export type StoredTrainee = z.infer<typeof storedTraineeSchema>;

/** Records that a trainee was erased, without identifying them. */
interface Erasure {
  readonly kind: 'traineeErased';
  readonly trainee?: never;
  readonly activity?: never;
}

/** The removal of all of a trainee's work in one activity, of a trainee from a course, or of an activity. */
export type Removal =
  | {
      readonly kind: 'workRemoved';
      readonly trainee: HistoryTrainee;
      readonly activity: HistoryActivity;
      readonly seat: string;
      /** The grade at the time of the removal. */
      readonly percent: number | null;
      /** Absent if there was no grade. Voiding also voids the grades that were kept earlier. */
      readonly grade?: 'kept' | 'voided' | undefined;
      /** The grades of the removed work. */
      readonly grades: GradesByRule;
      /** Present if the trainee had started the activity. */
      readonly isStarted?: true | undefined;
      /** The opened answers, whose forfeit outlasts the removal. See `listAnswerKeys`. */
      readonly seenAnswers?: readonly string[] | undefined;
      /** Present if the trainee was removed together with their team. Each member has an entry. */
      readonly team?: { readonly id: string; readonly name: string };
      /** Present if the trainee was moved between teams, so that the first team's work no longer counts for them. */
      readonly move?: { readonly from: string; readonly to: string };
    }
  | {
      readonly kind: 'traineeRemoved';
      readonly trainee: HistoryTrainee;
      readonly activity?: never;
      /** The opened answers by level ID. Their forfeit applies if the trainee joins again. */
      readonly seenAnswersByLevel?: Readonly<Record<string, readonly string[]>> | undefined;
    }
  | {
      readonly kind: 'activityRemoved';
      readonly trainee?: never;
      readonly activity: HistoryActivity;
      readonly position: number;
    };

/** Voids the grades that were kept for a trainee in an activity. It can be undone like a removal. */
interface GradeVoiding {
  readonly kind: 'gradeVoided';
  readonly trainee: HistoryTrainee;
  readonly activity: HistoryActivity;
  readonly seat: string;
  readonly grades: GradesByRule;
}

/** The settings of an activity that can change the grades that trainees already have. */
export const gradingSettings = ['weight', 'dueAt', 'attemptLimit'] as const;

/** A change to the way in which stored work is graded. Null means that the setting has no value. */
export type PolicyChange = { readonly trainee?: never } & (
  | {
      readonly kind: 'ruleChanged';
      readonly activity?: never;
      readonly from: GradingRule;
      readonly to: GradingRule;
    }
  | {
      readonly kind: 'settingChanged';
      readonly activity: HistoryActivity;
      readonly setting: (typeof gradingSettings)[number];
      readonly from: number | null;
      readonly to: number | null;
    }
);

/** Identifies who made a change, and when. */
export interface Authorship {
  /** The wall-clock time in ms. */
  readonly at: number;
  /** The instructor's user name. */
  readonly by: string;
}

export type HistoryRecord = (Removal | GradeVoiding | PolicyChange | Erasure) &
  Authorship & {
    readonly reason?: string | undefined;
    /** Present if the removal was undone. */
    readonly restored?: Authorship;
    /** The name under which a trainee was restored, if another trainee had taken theirs. */
    readonly restoredAs?: string | undefined;
    /** The grades that counted before work was restored, for the rules under which that work earned less. */
    readonly keptAtRestore?: { readonly grades: GradesByRule; readonly lastEntry: number } | undefined;
    /** Present if a restore made this removal, to make room for the older data. */
    readonly isReplaced?: true | undefined;
    /** Present if the removed data was deleted permanently. */
    readonly purged?: Authorship;
  };

/** An entry in the history of a course, class or exam session. */
export type HistoryEntry = HistoryRecord & {
  /** The entry's number, which starts at 1 in each class. */
  readonly n: number;
  /** Whether the entry can be undone. For a removal, the server must still have the removed data. */
  readonly canRestore: boolean;
};

/** Returns the entries of the removal that wrote this entry. A team's removal writes one for each member. */
export function listEntriesOfRemoval(
  history: readonly HistoryEntry[],
  entry: HistoryEntry,
): readonly HistoryEntry[] {
  const getTeamId = (one: HistoryEntry) => (one.kind === 'workRemoved' ? one.team?.id : undefined);
  const teamId = getTeamId(entry);
  return teamId === undefined
    ? [entry]
    : history.filter((one) => getTeamId(one) === teamId && one.at === entry.at);
}

type RemovedWork = Extract<Removal, { kind: 'workRemoved' }>;

export interface KeptGrade {
  readonly percent: number;
  readonly isPassed?: boolean | undefined;
  /** Present if a team member did nothing in the attempt that earned the grade. */
  readonly tookNoPart?: true;
  /** Present if the grade was kept when the trainee moved to another team. */
  readonly isFromEarlierTeam?: true;
}

/** A grade for each rule that yields one, because the rule can change after work was removed. */
export type GradesByRule = { readonly [Rule in GradingRule]?: KeptGrade };

export const toGradesByRule = (gradeOf: (rule: GradingRule) => KeptGrade | null | undefined): GradesByRule =>
  Object.fromEntries(gradingRules.map((rule) => [rule, gradeOf(rule)]).filter(([, grade]) => grade != null));

export const hasAnyGrade = (grades: GradesByRule): boolean => Object.keys(grades).length > 0;

/** Returns the highest grade under each rule. Among equal grades, the first one is returned. */
export const selectHighestGrades = (all: readonly GradesByRule[]): GradesByRule =>
  toGradesByRule(
    (rule) => all.flatMap((one) => one[rule] ?? []).toSorted((a, b) => b.percent - a.percent)[0],
  );

type NumberedRecord = HistoryRecord & Pick<HistoryEntry, 'n'>;

/** Returns the grades that an entry keeps, and the last entry that existed when they were kept. */
function getKeptGrades(entry: NumberedRecord): HistoryRecord['keptAtRestore'] {
  if (entry.kind !== 'workRemoved') return undefined;
  if (entry.restored !== undefined) return entry.keptAtRestore;
  if (entry.grade !== 'kept') return undefined;
  const origin = entry.move && { isFromEarlierTeam: true as const };
  const grades = toGradesByRule((rule) => entry.grades[rule] && { ...entry.grades[rule], ...origin });
  return { grades, lastEntry: entry.n };
}

/** Returns the first voiding after entry `n` that is in effect for an entry's trainee and activity. */
export const findVoidingAfter = (
  history: readonly NumberedRecord[],
  { trainee, activity }: NumberedRecord,
  n: number,
): NumberedRecord | undefined =>
  history.find(
    (one) =>
      (one.kind === 'gradeVoided' || (one.kind === 'workRemoved' && one.grade === 'voided')) &&
      one.n > n &&
      one.restored === undefined &&
      one.trainee.id === trainee?.id &&
      one.activity.id === activity?.id,
  );

/** Returns the entry that voids the grade that `entry` keeps, unless it has been undone. */
export function findVoiding(
  history: readonly NumberedRecord[],
  entry: NumberedRecord,
): NumberedRecord | undefined {
  const kept = getKeptGrades(entry);
  return kept && findVoidingAfter(history, entry, kept.lastEntry);
}

/** Returns the highest kept grades that are in effect for the matching work. */
export const findKeptGrades = (
  history: readonly NumberedRecord[],
  matches: (removal: RemovedWork & NumberedRecord) => boolean,
): GradesByRule =>
  selectHighestGrades(
    history
      .filter((one) => one.kind === 'workRemoved' && matches(one) && findVoiding(history, one) === undefined)
      .flatMap((one) => getKeptGrades(one)?.grades ?? []),
  );

/** Returns the highest kept grades that are in effect for a trainee in an activity. */
export const findKeptGradesOf = (history: readonly NumberedRecord[], trainee?: string, activity?: string) =>
  findKeptGrades(history, (one) => one.trainee.id === trainee && one.activity.id === activity);
