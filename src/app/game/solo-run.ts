import { err, ok } from '#kernel';
import { createSession, isOnYourOwn, type Session, startRunWith, withoutMode } from '#session';
import { navigate } from '../platform/routes/use-route.ts';
import type { AppServices } from '../platform/services.ts';
import { parseEditorPlayMode } from '../platform/store/custom-level-index.ts';
import { getRunSeed } from '../platform/store/runs.ts';
import { loadAnyLevel } from './custom-levels/load-any-level.ts';
import { openStoredRun, replaceLevelRun } from './level-runs.ts';
import { drawLevelSeed } from './level-seed.ts';
import { findRestrictedAttempt } from './restricted-attempt.ts';
import { openInAdvance } from './run-actor.ts';
import type { RunRequest } from './run-request.ts';

export type SoloRefusal =
  /** The requested seed differs from the seed of the run in progress. */
  | { readonly kind: 'conflict'; readonly running: number; readonly wanted: number }
  /** The level is being played for a grade, with restricted hints, in the lab that has this PIN. */
  | { readonly kind: 'restricted'; readonly pin: string }
  /** The run was finished in the tab that this one waited for. */
  | { readonly kind: 'ended' };

/** The editor saves its recordings under the level's ID with a suffix. */
const getMode = (levelId: string) => (parseEditorPlayMode(levelId) === null ? 'solo' : 'editor');

function isInProgress(session: Session): boolean {
  const { now, goal } = session.frame().world;
  return goal.outcome === 'running' && (now > 0 || session.log().length > 0);
}

/** Resumes the level's run or starts a new one. It never overwrites a run in progress. */
export function createSoloRequest(
  levelId: string,
  seed: number | null,
  onYourOwn = false,
): RunRequest<SoloRefusal> {
  const mode = getMode(levelId);
  return {
    mode,
    key: levelId,
    canReuse: ({ session, ...game }) =>
      game.mode === mode &&
      game.key === levelId &&
      // A run that has not begun, or has ended, does not keep its mode.
      (isOnYourOwn(session.frame().world) === onYourOwn || isInProgress(session)) &&
      (seed === null ? session.frame().world.goal.outcome === 'running' : session.seed === seed),
    async restore({ services: { storage }, stored, cause }) {
      const pin = await findRestrictedAttempt(storage, levelId);
      if (pin !== null) return err({ kind: 'restricted', pin } as const);
      const level = await loadAnyLevel(storage, levelId);
      if (stored?.outcome !== 'running') {
        if (stored !== null && cause === 'handover') return err({ kind: 'ended' } as const);
        return ok({
          session: startRunWith(createSession({ level, seed: seed ?? drawLevelSeed(level) }), { onYourOwn }),
        });
      }
      const running = getRunSeed(stored);
      if (seed !== null && running !== null && running !== seed)
        return err({ kind: 'conflict', running, wanted: seed } as const);
      const opened = await openStoredRun(stored, level);
      return opened.ok ? ok({ session: opened.value, extras: stored }) : opened;
    },
  };
}

export const preloadSoloRun = (
  services: AppServices,
  ...request: Parameters<typeof createSoloRequest>
): Promise<void> => openInAdvance(services, createSoloRequest(...request));

/** Archives the level's run, and goes to the play screen with another session of it, such as a fork. */
export async function continueInSolo(services: AppServices, fork: Session): Promise<void> {
  const [session, levelId] = [withoutMode(fork), fork.level.id];
  // Autosave skips a run without actions, and an LMS package would start a new run in its place.
  await replaceLevelRun(services, session);
  const restore = async () => ok({ session });
  await openInAdvance(services, { mode: getMode(levelId), key: levelId, restore });
  navigate({ screen: 'play', levelId, seed: session.seed });
}
