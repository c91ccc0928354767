import type { ExamAttempt, ExamTask, GradableRunReport } from '#exam';
import { ok } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { closeOpenIncident, createSession, getExamReport, type Session } from '#session';
import { openStoredRun } from '../../game/level-runs.ts';
import { closeGame } from '../../game/run-actor.ts';
import type { RunRequest } from '../../game/run-request.ts';
import { openRunStorage } from '../../game/run-storage.ts';
import type { AppServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import type { RunRecord } from '../../platform/store/runs.ts';
import type { ExamPageContext, LabStorage } from './exam-page-context.ts';

export type LabTask = Extract<ExamTask, { kind: 'room' }>;

/** Identifies a run of a lab or performance task. */
export type LabRef = Pick<LabTask, 'id' | 'seed'>;

/** Defines where a run is stored and shown. `pageOf('room')` is the run, and `pageOf()` is the task list. */
export type LabSource = Pick<ExamPageContext, 'rooms' | 'pageOf'>;

/** Returns a copy of the level with the coach, hints, step list and undo disabled. */
function toExamLevel({ coach: _, ...level }: CompiledLevel): CompiledLevel {
  return { ...level, isTest: true, objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })) };
}

/** Opens a lab's save for grading or review, and verifies it by replay. Throws if the save is invalid. */
async function openLabSave(save: unknown, level: CompiledLevel): Promise<Session> {
  const opened = await openAnySave(save, (id) => (id === level.id ? level : null));
  if (opened.ok) return opened.value;
  const { path, detail } = opened.error;
  throw new Error(`${level.id}: ${path} ${detail}`);
}

/** Starts or resumes a lab or performance task. */
export function createLabRequest(
  mode: 'exam' | 'task',
  { rooms, pageOf }: LabSource,
  task: LabRef,
): RunRequest {
  return {
    mode,
    key: rooms.keyOf(task.id),
    async restore({ stored }) {
      const level = toExamLevel(await rooms.load(task.id));
      const opened =
        stored === null ? ok(createSession({ level, seed: task.seed })) : await openStoredRun(stored, level);
      if (!opened.ok) return opened;
      const onSaved = (run: RunRecord) => rooms.onSaved?.(run);
      return ok({ session: opened.value, extras: stored, home: pageOf('room'), exit: pageOf(), onSaved });
    },
  };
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
  await closeGame(services);
  const saves: Record<string, unknown> = {};
  const reports = new Map<string, GradableRunReport>();
  for (const task of attempt.tasks) {
    if (task.kind !== 'room') continue;
    const run = await openRunStorage(services.storage, { mode: 'exam', key: source.keyOf(task.id) }).read();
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
