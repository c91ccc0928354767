import type { CompiledLevel } from '#levels';
import type { continueSession, createSession, MedalCriteria, openSave } from '#session';

/** What `scripts/release/archive-release.ts` exports from a release. Its sessions never leave this folder. */
export interface ArchivedEngine {
  readonly createSession: typeof createSession;
  readonly continueSession: typeof continueSession;
  readonly openSave: typeof openSave;
  medalCriteria(level: CompiledLevel, seed: number): MedalCriteria;
}
