import { type SaveFile, type Session, toSaveFile } from '#session';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import type { RunSource } from '../shell/problem/problem-store.ts';
import { prepareDesignScores } from './design-scores/prepare-design-scores.ts';
import { type ModeId, modes } from './modes.ts';
import { isSealed, type SealConditions } from './sealed-run.ts';

/** Offers a run to problem reports while **Export run** is available, unless it is someone else's. */
export function toRunSource(
  storage: KeyValueStore,
  game: SealConditions & { readonly session: Session; readonly mode: ModeId },
  listSecrets: RunSource['listSecrets'],
): RunSource {
  const { session, mode, can } = game;
  const isWithheld = () => !can.export || mode === 'watch' || isSealed(game, session.frame().world);
  return {
    listSecrets,
    async read() {
      if (!isWithheld() && session.frame().world.goal.outcome !== 'running')
        await prepareDesignScores(storage, session);
      return isWithheld() ? null : { mode, save: saveDespiteErrors(session) };
    },
  };
}

/** Offers a save that cannot be opened. Without a game, nothing shows whether a lab would withhold it. */
export const toDamagedRunSource = (mode: ModeId, save: unknown): RunSource => ({
  read: async () => (modes[mode].storage === 'level' ? { mode, save: save ?? null } : null),
});

/** The problem can be that the run cannot be scored, and a replay does not need the score. */
function saveDespiteErrors(session: Session): SaveFile {
  try {
    // The trainee's files can contain anything that they typed, and a replay does not need them.
    const { workspace: _, ...save } = session.save();
    return save;
  } catch {
    const { level, seed, base } = session;
    const { world } = session.frame();
    return toSaveFile({ level, seed, world, log: session.log(), hash: session.hash(), base, report: null });
  }
}
