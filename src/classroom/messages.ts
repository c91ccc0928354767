import { z } from 'zod/mini';
import type { Command, FaultKind, FaultTarget, Medal } from '#domain';
import type { Envelope } from '#kernel';
import type { ReplayFailure } from '#session';
import type { DeskRow } from './desk-row.ts';

/** Longest message on the line, in characters; a longer log is sent in pieces. */
export const LONGEST_MESSAGE = 64_000;
/** Longest name of a trainee, a class, and longest word of a trainer. */
export const LONGEST_NAME = 40;
export const LONGEST_TEXT = 500;

const id = z.string().check(z.regex(/^[\w-]{1,64}$/));
const count = z.int().check(z.nonnegative());
const hash = z.string().check(z.regex(/^[0-9a-f]{16}$/));

/** A line of text from a person: without control characters, and never empty. */
export const lineOf = (longest: number) =>
  z
    .string()
    .check(
      z.trim(),
      z.minLength(1),
      z.maxLength(longest),
      z.regex(/^[^\p{Cc}\p{Co}\p{Cn}\u202a-\u202e\u2066-\u2069]+$/u),
    );

/** How simulated time passes on the desks of a class. `own`: as each trainee likes. */
export const paceSchema = z.union([z.literal('own'), z.literal('paused'), z.literal([1, 10, 60])]);
export type ClassPace = z.infer<typeof paceSchema>;

const command = z.looseObject({ type: z.string().check(z.maxLength(64)) });

/** What a trainer wants of some desks. One of the last five is in it. */
export const orderBodySchema = z.strictObject({
  /** Named by the trainer's browser: the same order sent twice counts once. */
  id,
  /** Everybody, or the seats that are named. */
  to: z.union([z.literal('all'), z.array(id).check(z.minLength(1), z.maxLength(2000))]),
  /** Simulated instant in ms; null: as soon as it arrives. */
  at: z.nullable(count),
  do: z.optional(command),
  say: z.optional(lineOf(LONGEST_TEXT)),
  pace: z.optional(paceSchema),
  /** Asks a trainee for his keyboard, or gives it back. */
  lend: z.optional(z.boolean()),
  /** Number of a planned order that is not to come any more. */
  withdraw: z.optional(count),
});

/** An order as the trainer gives it. */
export interface OrderBody {
  readonly id: string;
  readonly to: 'all' | readonly string[];
  readonly at: number | null;
  readonly do?: Command;
  readonly say?: string;
  readonly pace?: ClassPace;
  readonly lend?: boolean;
  readonly withdraw?: number;
}

/** An order with its number: they count from 1 in each class, and none is missing. */
export interface Order extends OrderBody {
  readonly n: number;
  /** Wall-clock ms at which the server took it. */
  readonly given: number;
}

export const entrySchema = z.strictObject({
  seq: z.int().check(z.positive()),
  at: count,
  actor: z.string().check(z.maxLength(80)),
  command,
});

/** The rules versions of a run; see `RecordedRun`. Clients from before versioned runs send neither field. */
export const rulesFields = {
  simVersion: z.exactOptional(count),
  earlier: z.optional(
    z.readonly(
      z
        .array(z.strictObject({ simVersion: count, seq: count, now: count, hash: z.nullable(hash) }))
        .check(z.maxLength(100)),
    ),
  ),
};

/** What a desk tells of itself besides its log. */
const stateFields = {
  /** Simulated instant that it has reached, and the hash of its world then. */
  now: count,
  /** Null when more of the log is to come first. */
  hash: z.nullable(hash),
  /** Stages of hints that were shown. */
  hints: count,
  isHandRaised: z.boolean(),
  /** The trainer may act at this desk. */
  isLent: z.boolean(),
  /** The trainee has not answered yet whether he may. */
  isAsked: z._default(z.boolean(), false),
};

/** What a desk sends. */
export const upSchema = z.discriminatedUnion('t', [
  z.strictObject({
    t: z.literal('hello'),
    token: id,
    /** Newest order that it has. */
    have: count,
    simVersion: count,
  }),
  z.strictObject({
    t: z.literal('log'),
    /** Counts from 1: going back in time begins a new attempt with a log of its own. */
    attempt: z.int32().check(z.positive()),
    /** Number of the first entry. */
    from: z.int().check(z.positive()),
    entries: z.array(entrySchema),
    have: count,
    ...stateFields,
    ...rulesFields,
    /** Prompts the server to verify the run and store its result, even if no instructor is watching. */
    isFinished: z.optional(z.boolean()),
  }),
]);
type Parsed = z.infer<typeof upSchema>;
export type LogMessage = Omit<Extract<Parsed, { t: 'log' }>, 'entries'> & {
  readonly entries: readonly LogEntry[];
};
export type Up = Extract<Parsed, { t: 'hello' }> | LogMessage;

/** What a desk gets. */
export type Down =
  | { readonly t: 'welcome'; readonly kept: Kept; readonly clock: number }
  /** The orders after number `after` up to `upTo`; those for others are left out. */
  | { readonly t: 'orders'; readonly after: number; readonly upTo: number; readonly orders: readonly Order[] }
  | ({ readonly t: 'kept' } & Kept)
  /** The line will not help any more: the seat was taken in another tab, was removed, or its class has ended. */
  | { readonly t: 'over'; readonly why: WhyOver };

export type WhyOver = 'elsewhere' | 'removed' | 'unknown' | 'reload';

/** Whether what was done at a desk has reached the trainer. */
export interface LineState {
  readonly isUp: boolean;
  /** Wall-clock ms since when something waits; null when all has arrived. */
  readonly waitsSince: number | null;
}

/** How much of a log the server has. */
export interface Kept {
  readonly attempt: number;
  readonly seq: number;
}

/** What a class is made of. */
export interface ClassSettings {
  readonly title: string;
  readonly levelId: string;
  readonly levelHash: string;
  /** A digest of the whole level, including its id, texts and solution. Absent in classes from release 8a3d0fce. */
  readonly levelDigest?: string;
  /** The rules version when the class was created. No run may claim an older one. */
  readonly simVersion?: number;
  /** What the level is called, by language. */
  readonly levelTitles: Readonly<Record<string, string>>;
  /** The same room for everybody, or each his own. */
  readonly seeds: 'same' | 'own';
  /** Each trainee lets time pass himself, or the trainer for all. */
  readonly clock: 'own' | 'class';
  /** The class takes an exam and no level; until when results and certificates are kept, in wall-clock ms. */
  readonly exam?: { readonly keptUntil: number };
}

/** The key under which the server stores the class's level. */
export const levelKeyOf = ({ levelDigest, levelHash }: ClassSettings): string => levelDigest ?? levelHash;

/** A class as the server keeps it. */
export interface ClassRecord {
  readonly id: string;
  readonly pin: string;
  /** Wall-clock ms. */
  readonly created: number;
  /** Admission is closed to new trainees. */
  readonly isLocked?: true;
  readonly settings: ClassSettings;
}

/** A place in a class. */
export interface Seat {
  readonly id: string;
  readonly classId: string;
  readonly name: string;
  readonly seed: number;
  readonly settings: ClassSettings;
}

export type LogEntry = Envelope<Command>;

/** Why a log is not what its desk says it is. */
export interface Doubt {
  /** The first entry that is not as it must be; null when the world at the end is another one. */
  readonly seq: number | null;
  readonly why: ReplayFailure['why'] | 'notGiven';
}

/** The server's verification of one attempt. */
export interface AttemptResult {
  readonly attempt: number;
  /** The rules under which the attempt was last played. */
  readonly simVersion: number;
  /** The state that the replay reached, or null if it could not start. */
  readonly row: DeskRow | null;
  readonly doubt: Doubt | null;
  /** Null if verification failed: such an attempt has no score, rather than a score of 0. */
  readonly score: { readonly points: number; readonly medal: Medal } | null;
  /** The number of faults that the instructor injected. */
  readonly faults: number;
  readonly hints: number;
}

/** What a trainer sees of a desk. What stands in `row` was found by living through the log. */
export interface DeskOverview {
  readonly id: string;
  readonly name: string;
  readonly seed: number;
  /** Somebody with another browser asks for this seat. */
  readonly isAskedFor: boolean;
  /** Wall-clock ms of the last message and of the trainee's last deed; null before the first. */
  readonly heard: number | null;
  readonly acted: number | null;
  readonly hints: number;
  readonly isHandRaised: boolean;
  readonly isLent: boolean;
  readonly attempt: number;
  /** Newest order that the desk has. */
  readonly have: number;
  readonly row: DeskRow | null;
  readonly doubt: Doubt | null;
  /** Every attempt, oldest first. The last one is the current attempt. */
  readonly attempts: readonly AttemptResult[];
  /** Only in the live overview: the latest update is still being verified, so the results may be out of date. */
  readonly isVerifying?: boolean;
}

/** What a trainer asks for when he makes a class. */
export const newClassSchema = z.strictObject({
  title: lineOf(LONGEST_NAME),
  levelId: z.string().check(z.minLength(1), z.maxLength(80)),
  /** The level itself, from the trainer's browser; without it the server has to have it. */
  level: z.optional(z.looseObject({ id: z.string(), hash })),
  seeds: z.enum(['same', 'own']),
  clock: z.enum(['own', 'class']),
});
export type NewClass = z.infer<typeof newClassSchema>;

/** What somebody sends who wants a seat. */
export const joinSchema = z.strictObject({
  pin: z.string().check(z.regex(/^\d{6}$/)),
  name: lineOf(LONGEST_NAME),
  /** Of an exam that has one. */
  password: z.optional(z.string().check(z.maxLength(100))),
});

/** The name that somebody chooses who came without one. */
export const nameSchema = z.strictObject({ name: lineOf(LONGEST_NAME) });

export const passwordSchema = z.strictObject({ password: z.string().check(z.maxLength(100)) });
export const MIN_PASSWORD_LENGTH = 8;
export const newPasswordSchema = z
  .string()
  .check(z.trim(), z.minLength(MIN_PASSWORD_LENGTH), z.maxLength(100));
export const passwordChangeSchema = z.extend(passwordSchema, { newPassword: newPasswordSchema });
export const admissionSchema = z.strictObject({ isLocked: z.boolean() });
/** For which desks a trainer asks; none: for all. */
export const seatsSchema = z.strictObject({ seats: z.array(id).check(z.maxLength(2000)) });

/** A fault that could strike now, and on how many of the desks. */
export interface PossibleFault {
  readonly fault: FaultKind;
  readonly target: FaultTarget;
  readonly seats: number;
}
