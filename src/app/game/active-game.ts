import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { createSession, isRealTime, type SaveError, type Session, withoutRealTime } from '#session';
import { hrefOf, type Route } from '../platform/routes/route.ts';
import { findDesignByLevelId } from '../platform/routes/sandbox-designs.ts';
import { currentRoute } from '../platform/routes/use-route.ts';
import type { AppServices } from '../platform/services.ts';
import { parseEditorPlayMode } from '../platform/store/custom-level-index.ts';
import { createStore } from '../platform/store/external-store.ts';
import {
  archiveRun,
  getRunSeed,
  type RunExtras,
  readCurrentRun,
  writeCurrentRun,
} from '../platform/store/runs.ts';
import { loadAnyLevel } from './custom-levels/load-any-level.ts';
import { type Game, startGame } from './game.ts';
import type { GameSetup } from './game-setup.ts';
import type { ModeId } from './modes.ts';
import { getPinnedOutputStore } from './pinned-output.ts';
import { createRandomSeed } from './random-seed.ts';
import { findRestrictedAttempt } from './restricted-attempt.ts';
import {
  acquireRunLock,
  forceAcquireRunLock,
  holdsRunLock,
  onRunLockRequested,
  releaseRunLock,
} from './run-lock.ts';

/** The outcome of trying to open a level. */
export type OpenGameResult =
  | { readonly kind: 'game'; readonly game: Game }
  /** The requested seed differs from the seed of the run in progress. */
  | { readonly kind: 'conflict'; readonly running: number; readonly wanted: number }
  /** The level's run is open in another tab. */
  | { readonly kind: 'otherTab' }
  /** The level is being played for a grade, with restricted hints, in the lab that has this PIN. */
  | { readonly kind: 'restricted'; readonly pin: string }
  | { readonly kind: 'saveProblem'; readonly error: SaveError; readonly save: unknown };

let current: Game | null = null;

/** The number of times this tab has handed a run over to another tab. */
export const tabHandoverCount = createStore(0);

onRunLockRequested(({ levelId, isUrgent }) => {
  const route = currentRoute();
  const isInExam =
    (current?.mode === 'exam' || current?.mode === 'task') &&
    hrefOf(getResumeRoute(current.session)) === hrefOf(route);
  const isInSandbox =
    route.screen === 'sandbox' && route.design !== null && route.design === findDesignByLevelId(levelId);
  const isShown = isInExam || isInSandbox || (route.screen === 'play' && route.levelId === levelId);
  if (isShown && !isUrgent) return;
  openQueue = openQueue.then(async () => {
    if (!holdsRunLock(levelId)) return;
    await closeActiveGame();
    releaseRunLock();
    tabHandoverCount.set(tabHandoverCount.get() + 1);
  });
});

/** Returns the active game if it is a solo run of this level, or null. A null `seed` matches any unfinished run. */
export function findActiveSoloGame(levelId: string, seed: number | null): Game | null {
  if (current === null || current.home !== null || current.session.level.id !== levelId) return null;
  const { session } = current;
  const isMatch = seed === null ? session.frame().world.goal.outcome === 'running' : session.seed === seed;
  return isMatch ? current : null;
}

/** Returns the route at which the session can be resumed. */
export function getResumeRoute(session: Session): Route {
  const home = current?.session === session ? current.home : null;
  const mode = isRealTime(session.frame().world) ? { realTime: true } : {};
  return home ?? { screen: 'play', levelId: session.level.id, seed: session.seed, ...mode };
}

const findActiveGame = (levelId: string): Game | null =>
  current?.session.level.id === levelId && (current.mode !== 'class' || current.can.progress)
    ? current
    : null;

/** Returns the debrief route of the level's active class run, or null if there is no such run. */
export function findClassDebriefRoute(levelId: string): Route | null {
  const route = findActiveGame(levelId)?.exit;
  return route?.screen === 'class' ? route : null;
}

/** Resumes the level's run or starts a new one. Never overwrites a run in progress. */
export function openGame(
  services: AppServices,
  levelId: string,
  seed: number | null,
): Promise<OpenGameResult> {
  return enqueue(async () => {
    const pin = await findRestrictedAttempt(services.storage, levelId);
    if (pin === null) return resumeOrStart(services, await loadAnyLevel(services.storage, levelId), seed);
    await closeActiveGame();
    return { kind: 'restricted', pin };
  });
}

/** Resumes the saved run of a sandbox design, or starts a new run with `seed`. */
export function openSandboxGame(
  services: AppServices,
  level: CompiledLevel,
  seed: number,
): Promise<OpenGameResult> {
  return enqueue(() => resumeOrStart(services, level, null, seed));
}

/** Serializes calls so that concurrent callers never start two games. */
function enqueue(open: () => Promise<OpenGameResult>): Promise<OpenGameResult> {
  const entry = openQueue.then(open);
  openQueue = entry.then(
    () => {},
    () => {},
  );
  return entry;
}

let openQueue: Promise<void> = Promise.resolve();

async function resumeOrStart(
  services: AppServices,
  level: CompiledLevel,
  seed: number | null,
  newSeed = seed ?? createRandomSeed(),
): Promise<OpenGameResult> {
  const levelId = level.id;
  const known = findActiveSoloGame(levelId, seed);
  if (known !== null) return { kind: 'game', game: known };
  await closeActiveGame();
  // Acquire the lock before reading, so that no other tab is still writing the save.
  if (!(await acquireRunLock(levelId))) return { kind: 'otherTab' };
  const run = await readCurrentRun(services.storage, levelId);
  if (run !== null && run.outcome === 'running') {
    const running = getRunSeed(run);
    if (seed !== null && running !== null && running !== seed)
      return { kind: 'conflict', running, wanted: seed };
    const restored = await openAnySave(run.save, (id) => (id === level.id ? level : null));
    if (!restored.ok) return { kind: 'saveProblem', error: restored.error, save: run.save };
    return { kind: 'game', game: adopt(services, restored.value, run) };
  }
  // A new game starts paused, so the trainee can look around without accruing downtime.
  return { kind: 'game', game: adopt(services, createSession({ level, seed: newSeed })) };
}

/** Makes an existing session, such as a fork, the active game. Archives the level's previous run. */
export async function activateSession(services: AppServices, session: Session): Promise<Game> {
  await closeActiveGame();
  await forceAcquireRunLock(session.level.id);
  await archiveRun(services.storage, session.level.id);
  const game = adopt(services, withoutRealTime(session));
  await game.flush();
  return game;
}

/** Makes a session the active game, saved and paced as `context` defines, such as for a class or an exam. */
export async function activateSessionWithContext<Id extends ModeId>(
  services: AppServices,
  run: { readonly mode: Id; readonly key: string },
  setup: GameSetup<Id>,
): Promise<Game> {
  await closeActiveGame();
  current = startGame(services, run, setup);
  return current;
}

/** Closes the active game and archives the level's saved run, so that the level starts over next time. */
export async function closeAndArchiveRun(services: AppServices, levelId: string): Promise<void> {
  await closeActiveGame();
  await forceAcquireRunLock(levelId);
  await archiveRun(services.storage, levelId);
}

/** Archives the level's run, and stores `save` as its current run. */
export async function replaceCurrentRun(
  services: AppServices,
  session: Session,
  save: unknown = session.save(),
): Promise<void> {
  const levelId = session.level.id;
  const { outcome } = session.frame().world.goal;
  // Close the active game, which would otherwise be shown instead of the stored one.
  await closeAndArchiveRun(services, levelId);
  const run = { version: 1, levelId, save, outcome, hints: {}, joined: [], updatedAt: Date.now() } as const;
  await writeCurrentRun(services.storage, run);
}

/** Loads the level's latest run, finished or not, for the debrief. */
export async function loadLatestRun(
  services: AppServices,
  levelId: string,
): Promise<
  | { readonly kind: 'session'; readonly session: Session }
  | { readonly kind: 'none' }
  | Extract<OpenGameResult, { kind: 'saveProblem' }>
> {
  const game = findActiveGame(levelId);
  if (game?.can.debrief && game.can.controls)
    return { kind: 'session', session: game.session };
  const level = await loadAnyLevel(services.storage, levelId);
  const run = await readCurrentRun(services.storage, levelId);
  if (run === null) return { kind: 'none' };
  const restored = await openAnySave(run.save, (id) => (id === level.id ? level : null));
  if (!restored.ok) return { kind: 'saveProblem', error: restored.error, save: run.save };
  getPinnedOutputStore(restored.value).set(run.pinnedOutput ?? {});
  return { kind: 'session', session: restored.value };
}

/** Saves and closes the active game, if any. */
export async function closeActiveGame(): Promise<void> {
  const previous = current;
  current = null;
  await previous?.close();
}

function adopt(services: AppServices, session: Session, saved: RunExtras = { hints: {}, joined: [] }): Game {
  const key = session.level.id;
  const design = findDesignByLevelId(key);
  const mode = design !== null ? 'sandbox' : parseEditorPlayMode(key) !== null ? 'editor' : 'solo';
  const home = design === null ? {} : ({ home: { screen: 'sandbox', design } } as const);
  current = startGame(services, { mode, key }, { session, extras: saved, ...home });
  return current;
}
