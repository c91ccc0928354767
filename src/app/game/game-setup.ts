import type { Command } from '#domain';
import type { Pacer, PacerHost, Session, SubmitResult } from '#session';
import type { Route } from '../platform/routes/route.ts';
import type { ReadableStore } from '../platform/store/external-store.ts';
import type { RunExtras, RunRecord } from '../platform/store/runs.ts';
import type { Secrets } from '../shell/problem/redact.ts';
import type { ModeId, modes, Permissions } from './modes.ts';

/** The circumstances of a run that is graded under grading version 2. */
export interface RunGrading {
  /** Whether the hint that gives the answer was opened for this cause in an earlier run or another browser. */
  readonly hasSeenAnswer: boolean;
}

/** What every mode provides to start a game. */
export interface CommonSetup {
  readonly session: Session;
  /** The hints, undo groups and pinned output of a resumed run. */
  readonly extras?: RunExtras | null;
  /** The route at which the game is played. Defaults to the level's play screen. */
  readonly home?: Route;
  /** The route that follows the run. Defaults to the level's debrief. */
  readonly exit?: Route;
  /** The features that are turned off for this run, for example by an instructor. */
  readonly limits?: Partial<Permissions>;
  readonly grading?: RunGrading | null;
  /** Whether the run was opened after its deadline or over the attempt limit. */
  readonly isReview?: boolean;
  /** The names and tokens of a class seat, which a problem report leaves out. */
  readonly listSecrets?: () => Secrets;
}

/** The parts of a game that only some modes have. */
export interface Parts {
  /** Stores the run instead of the mode's built-in storage. */
  save(run: RunRecord): Promise<void>;
  /** Discards the stored run, so that the next one starts over. */
  discard(): Promise<void>;
  onSaved(run: RunRecord): void;
  /** While the pacer's `isLed` store is true, the user cannot change the speed. */
  createPacer(host: PacerHost): Pacer & { readonly isLed?: ReadableStore<boolean> };
  submit(command: Command): SubmitResult;
}

/** The parts that a mode must supply for each value in its row. Other values are built in. */
interface RequiredParts {
  readonly storage: {
    level: never;
    package: 'save';
    lab: 'onSaved';
    seat: 'save' | 'discard';
    server: 'discard';
    tab: 'save' | 'discard';
    none: never;
  };
  readonly clock: { user: never; exam: never; class: 'createPacer'; desk: 'createPacer' };
  readonly commands: { local: never; desk: 'submit'; team: 'submit' };
}

type PartName<Id extends ModeId> =
  | RequiredParts['storage'][(typeof modes)[Id]['storage']]
  | RequiredParts['clock'][(typeof modes)[Id]['clock']]
  | RequiredParts['commands'][(typeof modes)[Id]['commands']];

/** Exactly the parts that a mode's row requires, so that an opener cannot contradict the table. */
export type ModeParts<Id extends ModeId> = Pick<Parts, PartName<Id>> & {
  readonly [Name in Exclude<keyof Parts, PartName<Id>>]?: never;
};

export type GameSetup<Id extends ModeId> = CommonSetup & ModeParts<Id>;

/** The setup of any mode. */
export type AnySetup = CommonSetup & Partial<Parts>;
