import { openAnySave } from '#released';
import { createSession, type SaveError, type Session } from '#session';
import { loadAnyLevel } from '../custom-levels/load-any-level.ts';
import { hrefOf, type Route } from '../routes/route.ts';
import { currentRoute } from '../routes/use-route.ts';
import type { Services } from '../services/services.ts';
import { createStore } from '../store/external-store.ts';
import { type RunRecord, readRun, seedOfRun, setAsideRun } from '../store/runs.ts';
import { drawSeed } from './draw-seed.ts';
import { type Game, type RunPlace, startGame } from './game.ts';
import { hasRun, holdRun, letGoOfRun, onRunWanted, takeRun } from './hold-run.ts';

/** The outcome of trying to open a level. */
export type Entry =
  | { readonly kind: 'game'; readonly game: Game }
  /** The requested seed differs from the seed of the run in progress. */
  | { readonly kind: 'conflict'; readonly running: number; readonly wanted: number }
  /** The level's run is open in another tab. */
  | { readonly kind: 'otherTab' }
  | { readonly kind: 'saveProblem'; readonly error: SaveError; readonly save: unknown };

let current: Game | null = null;

/** The number of times this tab has handed a run over to another tab. */
export const handedOver = createStore(0);

onRunWanted(({ levelId, isUrgent }) => {
  const route = currentRoute();
  const isInExam = current?.isExam === true && hrefOf(homeOf(current.session)) === hrefOf(route);
  const isShown = isInExam || (route.screen === 'play' && route.levelId === levelId);
  if (isShown && !isUrgent) return;
  entering = entering.then(async () => {
    if (!hasRun(levelId)) return;
    await leaveGame();
    letGoOfRun();
    handedOver.set(handedOver.get() + 1);
  });
});

/** Returns the active game if it is a solo run of this level, or null. A null `seed` matches any seed. */
export function gameOfLevel(levelId: string, seed: number | null): Game | null {
  if (current === null || current.home !== null || current.session.level.id !== levelId) return null;
  return seed === null || current.session.seed === seed ? current : null;
}

/** Returns the route at which the session can be resumed. */
export function homeOf(session: Session): Route {
  const home = current?.session === session ? current.home : null;
  return home ?? { screen: 'play', levelId: session.level.id, seed: session.seed };
}

/** Resumes the level's run or starts a new one. Never overwrites a run in progress. */
export function enterGame(services: Services, levelId: string, seed: number | null): Promise<Entry> {
  // Serialize calls so that concurrent callers receive the same game.
  const entry = entering.then(() => enter(services, levelId, seed));
  entering = entry.then(
    () => {},
    () => {},
  );
  return entry;
}

let entering: Promise<void> = Promise.resolve();

async function enter(services: Services, levelId: string, seed: number | null): Promise<Entry> {
  const level = await loadAnyLevel(services.keeper, levelId);
  const known = gameOfLevel(levelId, seed);
  if (known !== null) return { kind: 'game', game: known };
  await leaveGame();
  // Acquire the lock before reading, so that no other tab is still writing the save.
  if (!(await holdRun(levelId))) return { kind: 'otherTab' };
  const run = await readRun(services.keeper, levelId);
  if (run !== null && run.outcome === 'running') {
    const running = seedOfRun(run);
    if (seed !== null && running !== null && running !== seed)
      return { kind: 'conflict', running, wanted: seed };
    const restored = await openAnySave(run.save, (id) => (id === level.id ? level : null));
    if (!restored.ok) return { kind: 'saveProblem', error: restored.error, save: run.save };
    return { kind: 'game', game: adopt(services, restored.value, run) };
  }
  // A new game starts paused, so the trainee can look around without accruing downtime.
  return { kind: 'game', game: adopt(services, createSession({ level, seed: seed ?? drawSeed() })) };
}

/** Makes an existing session, such as a fork, the active game. Archives the level's previous run. */
export async function enterSession(services: Services, session: Session): Promise<Game> {
  await leaveGame();
  await takeRun(session.level.id);
  await setAsideRun(services.keeper, session.level.id);
  const game = adopt(services, session);
  await game.flush();
  return game;
}

/** Makes a class or exam session the active game. */
export async function enterClassSession(
  services: Services,
  session: Session,
  kept: Pick<RunRecord, 'hints' | 'joined'>,
  place: RunPlace,
): Promise<Game> {
  await leaveGame();
  current = startGame(services, session, kept, place);
  return current;
}

/** Archives the level's saved run, so that the level starts from the beginning next time. */
export async function putAside(services: Services, levelId: string): Promise<void> {
  await leaveGame();
  await takeRun(levelId);
  await setAsideRun(services.keeper, levelId);
}

/** Loads the level's latest run, finished or not, for the debrief. */
export async function openRecord(
  services: Services,
  levelId: string,
): Promise<
  | { readonly kind: 'session'; readonly session: Session }
  | { readonly kind: 'none' }
  | Extract<Entry, { kind: 'saveProblem' }>
> {
  if (current?.session.level.id === levelId && !current.isExam)
    return { kind: 'session', session: current.session };
  const level = await loadAnyLevel(services.keeper, levelId);
  const run = await readRun(services.keeper, levelId);
  if (run === null) return { kind: 'none' };
  const restored = await openAnySave(run.save, (id) => (id === level.id ? level : null));
  return restored.ok
    ? { kind: 'session', session: restored.value }
    : { kind: 'saveProblem', error: restored.error, save: run.save };
}

/** Saves and closes the active game, if any. */
export async function leaveGame(): Promise<void> {
  const left = current;
  current = null;
  await left?.close();
}

function adopt(
  services: Services,
  session: Session,
  kept: Pick<RunRecord, 'hints' | 'joined'> = { hints: {}, joined: [] },
): Game {
  current = startGame(services, session, kept);
  return current;
}
