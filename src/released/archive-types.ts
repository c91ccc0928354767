import type { QuestionBank } from '#exam';
import type { CompiledLevel } from '#levels';
import type { continueSession, createSession, MedalCriteria, openSave } from '#session';

/**
 * The engine API that `scripts/release/archive-release.ts` exports from a release. Its sessions must not be
 * used outside this folder.
 */
export interface ArchivedEngine {
  readonly createSession: typeof createSession;
  readonly continueSession: typeof continueSession;
  readonly openSave: typeof openSave;
  medalCriteria(level: CompiledLevel, seed: number): MedalCriteria;
}

/** The generated modules of one release. */
export interface Archive {
  readonly simVersion: number;
  engine(): Promise<{ readonly engine: ArchivedEngine }>;
  /** The built-in levels and performance tasks. */
  levels(): Promise<{ readonly levels: readonly CompiledLevel[] }>;
  questions(): Promise<{ readonly questions: QuestionBank; readonly retired?: QuestionBank['items'] }>;
}
