import { t } from '#i18n';
import { err, ok, type Result } from '#kernel';
import { restoreSessionFromLog, type Session } from '#session';
import type { ProgressFile } from '../../platform/progress/progress-file.ts';
import { canPlayLevel } from '../../platform/routes/page-host.ts';
import type { AppServices } from '../../platform/services.ts';
import { isCustomLevelId } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import {
  addToArchive,
  archiveRun,
  hasGradedRunInProgress,
  type RunRecord,
  readArchivedRuns,
  readCurrentRun,
  writeCurrentRun,
} from '../../platform/store/runs.ts';
import { editRun, getRunActor } from '../run-actor.ts';
import { openRunStorage, type RunId } from '../run-storage.ts';
import { isSameSave, supersedes } from './compare-runs.ts';
import { hasLevelOf, openImportedSave } from './open-imported-save.ts';

/** The IDs that a file's custom levels have in this browser, by their IDs in the file. */
export type LevelIds = ReadonlyMap<string, string>;

/** Returns the local ID of an imported custom level, its year or its recording in the editor. */
export function findImportedId(ids: LevelIds, levelId: string): string | undefined {
  const [, base = '', suffix = ''] = /^(own\.[^.]+)(.*)$/.exec(levelId) ?? [];
  return ids.has(base) ? ids.get(base) + suffix : undefined;
}

function withLevelId(run: RunRecord, session: Session, levelId: string): RunRecord {
  if (levelId === session.level.id) return { ...run, levelId };
  const { level, seed, log, world, ...state } = session.save();
  const save = restoreSessionFromLog({ ...level, id: levelId }, seed, log, world.now, state).save();
  return { ...run, levelId, save };
}

async function hasRun(storage: KeyValueStore, run: RunRecord): Promise<boolean> {
  const archived = (await readArchivedRuns(storage, run.levelId)).map((one) => one.run);
  return [await readCurrentRun(storage, run.levelId), ...archived].some(
    (own) => own !== null && own.updatedAt >= run.updatedAt && isSameSave(own, run),
  );
}

/**
 * Calls `replace` if the imported run supersedes the stored one, and returns whether it did. Locking takes the
 * run from any other tab, so the runs are compared both before and after.
 */
async function replaceIfOlder(
  services: AppServices,
  id: RunId,
  run: RunRecord,
  replace: () => Promise<void>,
) {
  const isOlder = async () => {
    const own = await openRunStorage(services.storage, id).read();
    return own === null || supersedes(run, own);
  };
  if (!(await isOlder())) return false;
  let isReplaced = false;
  const work = async () => {
    isReplaced = await isOlder();
    if (isReplaced) await replace();
  };
  // `editRun` tells the user if another tab keeps the run.
  await editRun(getRunActor(services), id, work).catch(() => {});
  return isReplaced;
}

/** Stores a level's run. Of two different runs, the newer one stays current and the other is archived. */
export async function importCurrentRun(
  services: AppServices,
  exported: RunRecord,
  ids: LevelIds,
): Promise<Result<null, string>> {
  const { storage } = services;
  const opened = await openImportedSave(exported.save);
  if (!opened.ok) return opened;
  const session = opened.value;
  const importedId = findImportedId(ids, session.level.id);
  if (importedId === undefined && !(await hasLevelOf(services, session)))
    return err(t('app:import.levelMissing'));
  const run = withLevelId(exported, session, importedId ?? session.level.id);
  const { levelId } = run;
  if (await hasRun(storage, run)) return ok(null);
  const isCurrent =
    !(await hasGradedRunInProgress(storage, levelId)) &&
    (await replaceIfOlder(services, { mode: 'solo', key: levelId }, run, async () => {
      await archiveRun(storage, levelId);
      await writeCurrentRun(storage, run);
    }));
  if (!isCurrent) await addToArchive(storage, levelId, run, Date.now());
  return ok(null);
}

/** The archive also holds runs that cannot be opened, so these runs are verified only when the user opens them. */
export async function importArchivedRun(
  { storage }: AppServices,
  { at, run: exported }: ProgressFile['archivedRuns'][number],
  ids: LevelIds,
): Promise<Result<null, string>> {
  if (!canPlayLevel(exported.levelId)) return err(t('app:import.notInPackage'));
  const levelId = isCustomLevelId(exported.levelId)
    ? findImportedId(ids, exported.levelId)
    : exported.levelId;
  if (levelId === undefined) return err(t('app:import.levelMissing'));
  const opened = levelId === exported.levelId ? null : await openImportedSave(exported.save);
  const run = opened?.ok ? withLevelId(exported, opened.value, levelId) : { ...exported, levelId };
  if (!(await hasRun(storage, run))) await addToArchive(storage, levelId, run, at);
  return ok(null);
}

/** Stores the run of a performance task or an exam lab. These have no archive. */
export async function importLabRun(
  services: AppServices,
  key: string,
  run: RunRecord,
): Promise<Result<null, string>> {
  const opened = await openImportedSave(run.save);
  if (!opened.ok) return opened;
  const mode = key.startsWith('task-run:') ? 'task' : 'exam';
  await replaceIfOlder(services, { mode, key }, run, () => services.storage.write(key, run));
  return ok(null);
}
