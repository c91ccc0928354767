import { err, isRecord, ok, type Result, serializeCached } from '#kernel';
import type { CompiledLevel } from '#levels';
import { resumeAnySave } from '#released';
import { isOnYourOwn, type Session, simulateNextSetupEvent } from '#session';
import type { Route } from '../platform/routes/route.ts';
import { runInSlices } from '../platform/run-in-slices.ts';
import { type AppServices, useServices } from '../platform/services.ts';
import { archiveRun, type RunRecord, readCurrentRun, writeCurrentRun } from '../platform/store/runs.ts';
import { loadAnyLevel } from './custom-levels/load-any-level.ts';
import type { Game } from './game.ts';
import { modes } from './modes.ts';
import { parseEffort } from './own-run.ts';
import { editRun, findOpenGame, getRunActor } from './run-actor.ts';
import type { SaveProblem } from './run-request.ts';
import { getEffortStore, getPinnedOutputStore } from './run-stores.ts';

const EVENTS_PER_STEP = 100;

/** The check of a long run's hash consists mostly of serializing its events. The save is not validated yet. */
function prepareHash(save: unknown): Promise<void> {
  const events: unknown = isRecord(save) && isRecord(save['world']) && save['world']['events'];
  const pending = Array.isArray(events) ? events.filter(isRecord) : [];
  return runInSlices(() => {
    for (const event of pending.splice(-EVENTS_PER_STEP)) serializeCached(event);
    return pending.length === 0;
  });
}

/** The room of a year compares its risks with those of the design, so it needs the world at the start. */
async function prepareInitialWorld(session: Session): Promise<void> {
  const { year, goal } = session.frame().world;
  if (year !== undefined && goal.outcome === 'running')
    await runInSlices(() => simulateNextSetupEvent(session.level, session.seed) !== null);
}

/** Opens a stored run. Without `level`, the run uses the level that its save contains. */
export async function openStoredRun(
  { save }: Pick<RunRecord, 'save'>,
  level: CompiledLevel | null,
): Promise<Result<Session, SaveProblem>> {
  await prepareHash(save);
  const opened = await resumeAnySave(save, (id) => (id === level?.id ? level : null));
  if (!opened.ok) return err({ kind: 'saveProblem', error: opened.error, save });
  await prepareInitialWorld(opened.value);
  return opened;
}

/** Archives the level's run, so that the level starts over. `next` can replace or delete more before that. */
export function archiveLevelRun(
  services: AppServices,
  levelId: string,
  next = async (): Promise<void> => {},
): Promise<void> {
  return editRun(getRunActor(services), { mode: 'solo', key: levelId }, async () => {
    await archiveRun(services.storage, levelId);
    await next();
  });
}

/** Archives the level's run, and stores the session as its current run. */
export function replaceLevelRun(services: AppServices, session: Session): Promise<void> {
  const [levelId, save] = [session.level.id, session.save()];
  const { outcome } = session.frame().world.goal;
  const run = { version: 1, levelId, save, outcome, hints: {}, joined: [], updatedAt: Date.now() } as const;
  return archiveLevelRun(services, levelId, () => writeCurrentRun(services.storage, run));
}

function findLevelGame(services: AppServices, levelId: string): Game | null {
  const game = findOpenGame(services);
  return game?.session.level.id === levelId ? game : null;
}

/** Returns the level's latest run, finished or not, or null if it has none. */
export async function loadLatestRun(
  services: AppServices,
  levelId: string,
): Promise<Result<Session | null, SaveProblem>> {
  const game = findLevelGame(services, levelId);
  if (game !== null && modes[game.mode].storage === 'level') return ok(game.session);
  const level = await loadAnyLevel(services.storage, levelId);
  const run = await readCurrentRun(services.storage, levelId);
  if (run === null) return ok(null);
  const opened = await openStoredRun(run, level);
  if (!opened.ok) return opened;
  getPinnedOutputStore(opened.value).set(run.pinnedOutput ?? {});
  getEffortStore(opened.value).set(parseEffort(run.effort));
  return opened;
}

/** Returns the debrief route of an open class run that counts for this level, or null if there is none. */
export function findClassDebriefRoute(services: AppServices, levelId: string): Route | null {
  const game = findLevelGame(services, levelId);
  return game?.mode === 'class' && game.can.progress ? game.exit : null;
}

/** Returns the route at which a session can be resumed. */
export function useResumeRoute(session: Session): Route {
  const game = findOpenGame(useServices());
  const home = game?.session === session ? game.home : null;
  const mode = isOnYourOwn(session.frame().world) ? { onYourOwn: true } : {};
  return home ?? { screen: 'play', levelId: session.level.id, seed: session.seed, ...mode };
}
