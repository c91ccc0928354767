import type { Command, DeviceId, DomainEvent, FailedTest, UnsafeAct, YearLapse } from '#domain';
import type { CablePurpose, MissingPart } from '#domain/selectors';
import type {
  ExistingWeakness,
  MailLossCause,
  TimedCommand,
} from '../counterfactual/counterfactual-types.ts';
import type { LogEntry, Moment } from '../counterfactual/replay-without.ts';
import type { Task } from '../guides/guides.ts';
import type { Problem } from '../repairs/problems.ts';
import type { StoryEvent } from '../year/year-story.ts';

/** Something undesirable that is either true or false of a world. */
export type Fact =
  | Problem
  /** A device has more cables for a purpose than independent paths. `source` is what its power cords share. */
  | {
      readonly kind: 'wiring';
      readonly cables: CablePurpose;
      readonly subject: string;
      readonly source?: string;
    }
  | { readonly kind: 'cause'; readonly cause: string }
  /** An objective is not met, or no longer holds. Null stands for any of them. */
  | { readonly kind: 'objective'; readonly objective: string | null }
  /** The level is not completed with less downtime than this. */
  | { readonly kind: 'downtime'; readonly userMs: number }
  | { readonly kind: 'usersDown' | 'mailMissing' };

/** A statement about a run, in the form in which it is proved (F6). `seqs` are commands of the trainee. */
export type Claim =
  | { readonly kind: 'holds'; readonly fact: Fact; readonly moment: Moment }
  /** Without these commands, and with the later ones, the fact is false at the moment, or `laterMs` after it. */
  | {
      readonly kind: 'caused';
      readonly fact: Fact;
      readonly moment: Moment;
      readonly seqs: readonly number[];
      readonly laterMs?: number;
    }
  /** The fact is false at the moment, but true without these commands. */
  | { readonly kind: 'fixed'; readonly fact: Fact; readonly moment: Moment; readonly seqs: readonly number[] }
  /** Without these commands, there is `userMs` less downtime by `until`. Both runs leave out `apartFrom`. */
  | {
      readonly kind: 'cost';
      readonly seqs: readonly number[];
      readonly apartFrom: readonly number[];
      readonly userMs?: number;
      readonly until?: number;
    }
  /** With these weaknesses fixed in time, the fact is false at the end or, without one, downtime is `userMs` less. */
  | {
      readonly kind: 'exposed';
      readonly weaknesses: readonly ExistingWeakness[];
      readonly fact?: Fact;
      readonly userMs?: number;
    }
  /** These steps from the moment make the fact false by `until`. Those without a `task` do not. */
  | {
      readonly kind: 'fixes';
      readonly fact: Fact;
      readonly moment: Moment;
      readonly steps: readonly (TimedCommand & { readonly task?: Task })[];
      readonly until: number;
    };

/** What a finding is about. */
export type Subject =
  /** `part` is what an objective lacks. */
  | { readonly kind: 'fact'; readonly fact: Fact; readonly part?: MissingPart | undefined }
  /** The run stopped at this objective, for no reason that can be proved. */
  | { readonly kind: 'objective'; readonly objective: string; readonly part?: MissingPart | undefined }
  /**
   * A step of the solution is `open` or comes `next`, was taken with `otherValues` or must be `repeated`, or its time
   * was `missed`. In a completed run, it came `late` or `never`.
   */
  | {
      readonly kind: 'step';
      readonly task: Task;
      readonly state: 'open' | 'next' | 'otherValues' | 'repeated' | 'missed' | 'late' | 'never';
    }
  /** `cause` is null if no action of the trainee lost the mail. */
  | { readonly kind: 'mailLoss'; readonly cause: MailLossCause['kind'] | null }
  | { readonly kind: 'unsafeAct'; readonly act: UnsafeAct }
  /** `excessUserMs` is the part of the outage that par does not cover, if no replay can measure its cost. */
  | {
      readonly kind: 'outage';
      readonly how: 'needless' | 'overrun' | 'prolonged' | 'sideEffect';
      readonly excessUserMs?: number;
    }
  /** `task` is the step that was due instead. */
  | { readonly kind: 'deadEnd' | 'repairOrder'; readonly task?: Task }
  | { readonly kind: 'lateRepair'; readonly fault: DomainEvent }
  /** `gaps`, or else `part`, are what the late objective lacked just before the failure. */
  | ({
      readonly kind: 'failedTest';
      readonly gaps?: readonly Fact[];
      readonly part?: MissingPart | undefined;
    } & Omit<FailedTest, 'at'>)
  | { readonly kind: 'missedDeadline'; readonly due: string }
  /** Users waited for the trainee in a `case` or a `lab`, or during one `incident` that exceeded its own par. */
  | { readonly kind: 'waiting'; readonly userMs: number; readonly during: 'case' | 'lab' | 'incident' }
  /** `days` is the contract's limit for a repair or between backups. */
  | { readonly kind: 'yearLapse'; readonly lapse: YearLapse; readonly days: number }
  | { readonly kind: 'yearOutage'; readonly outage: StoryEvent }
  | {
      readonly kind: 'wrongDiagnosis';
      readonly grade: 'partial' | 'incorrect';
      readonly evidence: 'logs' | 'lights' | 'tools';
    };

/** What a finding meant for the result, in the order of F1. A `note` added downtime without costing a medal. */
export const ranks = [
  'obstacle',
  'conduct',
  'handover',
  'readiness',
  'downtime',
  'diagnosis',
  'corrected',
  'note',
] as const;

/** What a detector returns. Each inner list of claims holds alternatives, of which the first true one counts. */
export interface Candidate {
  readonly subject: Subject;
  readonly rank: (typeof ranks)[number];
  /** The claims without which there is no finding. */
  readonly needs?: readonly (readonly Claim[])[];
  /** The claims that each add a sentence. */
  readonly adds?: readonly (readonly Claim[])[];
  /** The command that the subject itself names, such as an unsafe one. */
  readonly action?: LogEntry | undefined;
  /** When it mattered, unless it has an action. */
  readonly at?: number | undefined;
  /** The place of its remedy among Help's steps. */
  readonly position?: number | undefined;
  /** Set if it is only work that remains, unless a claim shows that the trainee caused it. */
  readonly isOpenWork?: boolean;
  /** It is dropped if an earlier candidate that matches has been proved. */
  readonly yieldsTo?: ((other: Candidate) => boolean) | undefined;
}

/** Where to look: at a device in the rack, or at the node, group, resource or network with this ID in the console. */
export type Place =
  | {
      readonly view: 'rack';
      readonly device: DeviceId;
      readonly part: string | null;
      readonly isPowerButton: boolean;
    }
  | { readonly view: 'console'; readonly id: string };

/** When and where something can be seen. */
export interface Scene {
  readonly moment: Moment;
  readonly place: Place | null;
}

/** One thing that a trainee did wrong or left undone. It explains the verdict, and does not change it. */
export type Finding = Subject & {
  /** The same for every trainee who makes this mistake in the level, whatever the seed and the objects (F4). */
  readonly id: string;
  readonly rank: Candidate['rank'];
  /** Only the first is something that the trainee did wrong (F7). */
  readonly status: 'mistake' | 'unfinished' | 'notBegun';
  /** The simulated time at which it mattered, or null for something that was left undone. */
  readonly at: number | null;
  /** The trainee's command, if one caused it. */
  readonly action: Command | null;
  /** Each of the remaining fields repeats a proven claim, or is absent. */
  readonly claims: readonly Claim[];
  /** The later commands without which the action's effect is measured. */
  readonly related?: readonly TimedCommand[];
  /** What else followed from the action or the weakness. */
  readonly consequences?: readonly Fact[];
  /** Set if the subject's fact was no longer true at the end. */
  readonly isPast?: boolean;
  readonly correctedAt?: number | undefined;
  /** The downtime that it added. `isAlone` if that leaves out later mistakes, and `weaknesses` if their fixes save it. */
  readonly cost?:
    | { readonly userMs: number; readonly isAlone: boolean; readonly weaknesses: readonly ExistingWeakness[] }
    | undefined;
  readonly advice?: readonly Task[];
  readonly restoresService?: boolean;
  /** Where it can be seen, and from where it can be practiced. A year has neither. */
  readonly scene?: Scene;
  readonly retryFrom?: Moment;
};
