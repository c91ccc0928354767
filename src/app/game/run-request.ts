import type { Result } from '#kernel';
import type { SaveError } from '#session';
import type { AppServices } from '../platform/services.ts';
import type { RunRecord } from '../platform/store/runs.ts';
import type { Game } from './game.ts';
import type { AnySetup, GameSetup } from './game-setup.ts';
import type { ModeId } from './modes.ts';
import type { RunId } from './run-storage.ts';

/** A reason why a run is not played. Each mode defines its own. */
export interface Refusal {
  readonly kind: string;
}

export interface SaveProblem {
  readonly kind: 'saveProblem';
  readonly error: SaveError;
  readonly save: unknown;
}

/** Why a run is being opened: a screen has appeared, has asked again, or has waited for another tab. */
export type OpenCause = 'open' | 'reopen' | 'handover';

export interface RestoreContext {
  readonly services: AppServices;
  /** The run in the mode's built-in storage. */
  readonly stored: RunRecord | null;
  readonly cause: OpenCause;
  /** Aborted when the result is no longer needed. Another game may then be open, so write nothing. */
  readonly signal: AbortSignal;
}

export interface RunControls<Reason extends Refusal> {
  /** Closes the game and opens the run again. */
  reopen(): void;
  /** Closes the game and shows a refusal instead. */
  end(refusal: Reason | SaveProblem): void;
}

export interface Connectable<Reason extends Refusal> {
  /** Starts the work that lasts while a screen shows the game. Returns a function that stops it. */
  connect?(game: Game, controls: RunControls<Reason>): () => void;
}

interface Request<Setup, Reason extends Refusal> extends RunId {
  /** Resumes or creates the session. The previous game has been saved, and the lock is held. */
  restore(context: RestoreContext): Promise<Result<Setup & Connectable<Reason>, Reason | SaveProblem>>;
  /** Whether a game that is still open can be shown instead. By default, the run is restored again. */
  canReuse?(game: Game): boolean;
}

/** Describes a run that a screen wants to show. `Details` is what the screen needs besides the game. */
export type RunRequest<Reason extends Refusal = never, Details = unknown> = {
  [Id in ModeId]: Request<GameSetup<Id> & Details, Reason> & { readonly mode: Id };
}[ModeId];

export type AnyRequest = Request<AnySetup, Refusal>;
