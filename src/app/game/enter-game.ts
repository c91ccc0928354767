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

/** What entering a level can lead to. */
export type Entry =
  | { readonly kind: 'game'; readonly game: Game }
  /** The link asks for another seed than the running game has. */
  | { readonly kind: 'conflict'; readonly running: number; readonly wanted: number }
  /** Another tab plays this level's run. */
  | { readonly kind: 'otherTab' }
  | { readonly kind: 'saveProblem'; readonly error: SaveError; readonly save: unknown };

let current: Game | null = null;

/** How often a run was handed over to another tab. */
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

/** The game in memory when it is the player's own of this level, and not that of a class. */
export function gameOfLevel(levelId: string, seed: number | null): Game | null {
  if (current === null || current.home !== null || current.session.level.id !== levelId) return null;
  return seed === null || current.session.seed === seed ? current : null;
}

/** The page on which a run goes on. */
export function homeOf(session: Session): Route {
  const home = current?.session === session ? current.home : null;
  return home ?? { screen: 'play', levelId: session.level.id, seed: session.seed };
}

/** Opens the level's running game, or a new one. Nothing kept is overwritten without having been asked for. */
export function enterGame(services: Services, levelId: string, seed: number | null): Promise<Entry> {
  // One after the other: two views that ask at the same time must come to the same game.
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
  // Read only when no other tab writes any more.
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
  // The clock stands until the trainee sets it going: looking around costs nothing.
  return { kind: 'game', game: adopt(services, createSession({ level, seed: seed ?? drawSeed() })) };
}

/** Takes over a session made elsewhere (a fork, an import) as the game of its level. */
export async function enterSession(services: Services, session: Session): Promise<Game> {
  await leaveGame();
  await takeRun(session.level.id);
  await setAsideRun(services.keeper, session.level.id);
  const game = adopt(services, session);
  await game.flush();
  return game;
}

/** Takes over a session that belongs to a class or an exam as well. */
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

/** Puts the level's kept run aside, so that the next entry starts anew. */
export async function putAside(services: Services, levelId: string): Promise<void> {
  await leaveGame();
  await takeRun(levelId);
  await setAsideRun(services.keeper, levelId);
}

/** A finished or running session of the level to look back at; null when there is none. */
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

/** Stops the game that is in memory. */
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
