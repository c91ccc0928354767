import type { ExamAttempt, ExamTask, GradableRunReport } from '#exam';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { closeOpenIncident, createSession, getExamReport, type Session } from '#session';
import { acquireRunLock, activateSessionWithContext, waitForRunLock } from '../../game/active-game.ts';
import type { Game } from '../../game/game.ts';
import { closeGame } from '../../game/run-actor.ts';
import type { AppServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { isRecord } from '../../platform/store/parse.ts';
import type { RunRecord } from '../../platform/store/runs.ts';
import { setActiveLab } from './active-lab.ts';
import type { ExamPageContext, LabStorage } from './exam-page-context.ts';

export type LabTask = Extract<ExamTask, { kind: 'room' }>;

/** Identifies a run of a lab or performance task. */
export type LabRef = Pick<LabTask, 'id' | 'seed'>;

/** Defines where a run is stored and shown. `pageOf('room')` is the run, and `pageOf()` is the task list. */
export type LabSource = Pick<ExamPageContext, 'rooms' | 'pageOf'> & { readonly mode?: 'exam' | 'task' };

/** Returns a copy of the level with the coach, hints, step list and undo disabled. */
function toExamLevel({ coach: _, ...level }: CompiledLevel): CompiledLevel {
  return { ...level, isTest: true, objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })) };
}

/** Opens a lab's save. Throws if the save is invalid. */
async function openLabSave(save: unknown, level: CompiledLevel): Promise<Session> {
  const opened = await openAnySave(save, (id) => (id === level.id ? level : null));
  if (!opened.ok) throw new Error(`${level.id}: ${opened.error.path} ${opened.error.detail}`);
  return opened.value;
}

/** Resolves when the lab is no longer open in another tab. */
export const waitForLabLock = (services: AppServices, { rooms }: LabSource, task: LabRef): Promise<void> =>
  waitForRunLock(services, { mode: 'exam', key: rooms.keyOf(task.id) });

/** Returns the locally stored run of a lab, or null if there is none. */
export async function readLabRun(
  store: KeyValueStore,
  { keyOf }: Pick<LabStorage, 'keyOf'>,
  levelId: string,
): Promise<RunRecord | null> {
  const run = await store.read(keyOf(levelId));
  return isRecord(run) ? (run as unknown as RunRecord) : null;
}

let entering: Promise<unknown> = Promise.resolve();

/** Starts or resumes a lab. Returns null if it is open in another tab. */
export function enterLab(services: AppServices, source: LabSource, task: LabRef): Promise<Game | null> {
  // Serialize the calls. Otherwise, an overlapping call could leave a game open that keeps autosaving.
  const entry = entering.then(() => enter(services, source, task));
  entering = entry.catch(() => {});
  setActiveLab(entry);
  return entry;
}

async function enter(services: AppServices, source: LabSource, task: LabRef): Promise<Game | null> {
  const { rooms, pageOf } = source;
  const key = rooms.keyOf(task.id);
  // Save any open game first, because it may be this lab.
  await closeGame(services);
  if (!(await acquireRunLock(services, { mode: 'exam', key }))) return null;
  const level = toExamLevel(await rooms.load(task.id));
  const run = await readLabRun(services.storage, rooms, task.id);
  const session =
    run === null ? createSession({ level, seed: task.seed }) : await openLabSave(run.save, level);
  return activateSessionWithContext(
    services,
    { mode: source.mode ?? 'exam', key },
    {
      session,
      extras: run,
      home: pageOf('room'),
      exit: pageOf(),
      onSaved: (record: RunRecord) => rooms.onSaved?.(record),
    },
  );
}

/**
 * Collects the saves and reports of a finished exam's labs, closing any incident that the candidate resolved
 * but left open. Labs without a saved run are omitted.
 */
export async function collectLabResults(
  services: AppServices,
  source: LabStorage,
  attempt: ExamAttempt,
): Promise<{
  readonly saves: Record<string, unknown>;
  readonly reports: ReadonlyMap<string, GradableRunReport>;
}> {
  await entering;
  await closeGame(services);
  const saves: Record<string, unknown> = {};
  const reports = new Map<string, GradableRunReport>();
  for (const task of attempt.tasks) {
    if (task.kind !== 'room') continue;
    const run = await readLabRun(services.storage, source, task.id);
    if (run === null) continue;
    const session = await openLabSave(run.save, await source.load(task.id));
    saves[task.id] = closeOpenIncident(session) ? session.save() : run.save;
    reports.set(task.id, getExamReport(session));
  }
  return { saves, reports };
}

/** Deletes an exam's lab runs after they have been copied into its evidence. */
export async function deleteLabRuns(
  store: KeyValueStore,
  { keyOf }: Pick<LabStorage, 'keyOf'>,
  attempt: ExamAttempt,
): Promise<void> {
  for (const task of attempt.tasks) if (task.kind === 'room') await store.remove(keyOf(task.id));
}

/** Opens a lab from a graded exam for review. */
export const openGradedLab = async ({ load }: LabStorage, save: unknown, levelId: string): Promise<Session> =>
  openLabSave(save, await load(levelId));
