import type { ReportedRun } from '#files';
import { createStore } from '../../platform/store/external-store.ts';
import type { Secrets } from './redact.ts';

/** A run that a problem report can include. */
export interface RunSource {
  /** The names and tokens of the run's seat or team. Browser storage does not always have them. */
  readonly listSecrets?: (() => Secrets) | undefined;
  /** Resolves to null if the run's mode withholds it. */
  read(): Promise<ReportedRun | null>;
}

export interface Problem {
  readonly error?: unknown;
  /** Replaces the run of the open game. */
  readonly run?: RunSource;
}

/** The run of the open game. The game registers it, so that a report never has to download the engine. */
export const openRunStore = createStore<RunSource | null>(null);

/** The problem that the report dialog shows, or null while the dialog is closed. */
export const problemStore = createStore<Problem | null>(null);

/** Opens the report dialog. */
export const reportProblem = (problem: Problem = {}): void => problemStore.set(problem);
