import type { Command, CommandResult } from '#domain';
import type { MissingPart } from '#domain/selectors';
import type { CommandLogEntry } from '#kernel';
import type { Problem } from '../repairs/problems.ts';

/** Why Help asks for a command. */
export type Purpose =
  /** A step of the solution, with the IDs of the objective that it serves and the cause that it helps to fix. */
  | {
      readonly kind: 'solution';
      readonly objective?: string | undefined;
      readonly cause?: string | undefined;
      /** The trainee's command that was meant as this step. */
      readonly givenSeq?: number | undefined;
      /** Set if the command only makes the step possible. */
      readonly isPreparation?: true;
    }
  /** `objectives` are those whose lack the repair changes. */
  | { readonly kind: 'repair'; readonly problem: Problem; readonly objectives?: readonly string[] }
  | { readonly kind: 'close' };

/** What must have finished before a step: nothing, the cluster's transitions and jobs, also repairs, or also timers. */
export type Rest = 'none' | 'cluster' | 'work' | 'all';

/** What a step waits for. */
export interface Gate {
  /** The objectives that must be met, and the faults that must have occurred. */
  readonly objectives: readonly string[];
  readonly occurrences: readonly string[];
  readonly rest: Rest;
  /** The time that must pass after those and the previous step, for something that shows no progress. */
  readonly delayMs: number;
  /** How long the whole wait took when the plan was checked. */
  readonly waitedMs: number;
}

export interface PlannedStep extends Gate {
  readonly command: Command;
  readonly purpose: Purpose;
}

/** Why a run cannot be completed from where it is. */
export type Obstacle =
  | {
      readonly kind: 'rejected';
      readonly command: Command;
      readonly verdict: Extract<CommandResult, { ok: false }>;
    }
  | { readonly kind: 'unmet'; readonly objective: string; readonly part?: MissingPart | undefined }
  | { readonly kind: 'usersDown' | 'timeLimit' };

/** An earlier state of the run. */
export interface ReturnPoint {
  readonly at: number;
  /** The trainee's commands that a return undoes, oldest first. */
  readonly undone: readonly CommandLogEntry<Command>[];
  /** Whether the point is just before the first of those commands. Otherwise, it is a time between commands. */
  readonly isBeforeAction: boolean;
}

export type Retreat =
  | { readonly kind: 'undo'; readonly to: ReturnPoint; readonly obstacle: Obstacle }
  | { readonly kind: 'restart'; readonly obstacle: Obstacle };

/** Advice that has been checked by playing it on a copy of the run. It is plain data, so a worker can send it. */
export interface HelpPlan {
  /** The state of the run for which the plan was made. */
  readonly origin: {
    readonly now: number;
    readonly logLength: number;
    readonly takenBack: number;
    readonly eventCount: number;
  };
  /** Set if the run cannot be completed from that state. The plan then has no steps. */
  readonly retreat: Retreat | null;
  readonly steps: readonly PlannedStep[];
  /** How long the run went on after the last step. */
  readonly lastWaitMs: number;
  /** How much later than planned the trainee can be, and still finish within the time limit. */
  readonly slackMs: number;
}
