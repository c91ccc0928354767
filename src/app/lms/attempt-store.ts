import { hashOf } from '#kernel';
import {
  type CompactRun,
  computePackageResult,
  type LmsPackageConfig,
  parseSuspendData,
  type ScormConnection,
} from '#lms';
import { getPackageHomeHref } from '../platform/routes/lms-package.ts';
import { createInMemoryStore, type KeyValueStore } from '../platform/store/key-value-store.ts';
import { getRunSeed, isGradedRunInProgress, type RunRecord } from '../platform/store/runs.ts';
import type { ExamRecord } from '../study/exam/exam-record.ts';
import { readLegacyGrades } from './legacy-grades.ts';
import { LmsSyncedRecords } from './lms-synced-records.ts';
import { createPrefixedStore } from './prefixed-store.ts';
import {
  randomId,
  readLocalSyncState,
  SYNC_STATE_STORAGE_KEY,
  unpackSuspendEntries,
} from './suspend-data.ts';

/**
 * The ID prefix of attempts from release 8a3d0fce, which shared one store among all attempts and activities.
 */
const LEGACY_PREFIX = '_';
const GRADED_KEY = /^(?:(?:progress|grades)$|(?:run|exam|exam-room):)/;

interface Attempt {
  readonly id: string;
  readonly store: KeyValueStore;
  /**
   * Records that the LMS has saved this attempt's ID. From then on, empty suspend data means a new attempt.
   */
  markCommitted(): void;
}

/** Returns the learner's package-wide store, which holds legacy data and is used when no LMS is found. */
export const createCrossAttemptStore = (
  browser: KeyValueStore,
  learner: string,
  lmsPackage: LmsPackageConfig,
): KeyValueStore => createPrefixedStore(browser, `lms:${learner}:${getPackageHomeHref(lmsPackage)}:`);

/**
 * Opens the browser store for the attempt named in the suspend data, or for a new attempt if that data is
 * empty. An ungraded session gets a temporary copy.
 */
export async function openLmsAttempt(
  browser: KeyValueStore,
  connection: ScormConnection,
  lmsPackage: LmsPackageConfig,
): Promise<Attempt> {
  const attempts = createPrefixedStore(
    browser,
    `lms-attempts:${connection.learner}:${getPackageHomeHref(lmsPackage)}:`,
  );
  const activity = String(document.URL).replace(/#.*/, '');
  const pendingKey = `pending:${activity}`;
  const pendingId = (await attempts.read(pendingKey)) as string | undefined;
  const isNew = connection.suspendData === '';
  const id = isNew
    ? (pendingId ?? randomId())
    : (parseSuspendData(connection.suspendData).attempt ??
      LEGACY_PREFIX + hashOf([activity, connection.suspendData]));
  let isPending = isNew && connection.isGraded;
  if (isPending) await attempts.write(pendingKey, id);
  else if (!isNew && id === pendingId) await attempts.remove(pendingKey);

  const saved = createPrefixedStore(attempts, `${id}:`);
  const store = connection.isGraded ? saved : createPrefixedStore(createInMemoryStore(), `${randomId()}:`);
  if (store !== saved) await copy(saved, store);
  if (id.startsWith(LEGACY_PREFIX) && (await store.read(SYNC_STATE_STORAGE_KEY)) === undefined)
    await adoptLegacyStore(
      createCrossAttemptStore(browser, connection.learner, lmsPackage),
      store,
      connection,
      lmsPackage,
    );
  return {
    id,
    store,
    markCommitted() {
      if (isPending) void attempts.remove(pendingKey);
      isPending = false;
    },
  };
}

/**
 * Removes unfinished graded work from the temporary store of an ungraded session. Otherwise, a trainee could finish
 * it there, read the answers and then resume it for credit.
 */
export async function withholdGradedWork(store: KeyValueStore): Promise<void> {
  for (const key of await store.keys()) {
    if (key.startsWith('exam:'))
      await store.update(key, (record) => ({ ...(record as ExamRecord), running: null }));
    else if (key.startsWith('run:') && isGradedRunInProgress(await store.read(key))) await store.remove(key);
  }
}

async function copy(
  from: KeyValueStore,
  to: KeyValueStore,
  includes = (_key: string) => true,
): Promise<void> {
  for (const key of (await from.keys()).filter(includes)) await to.write(key, await from.read(key));
}

/**
 * Copies the legacy store into the attempt's store. Skips results that would raise the grade and may come
 * from a different activity.
 */
async function adoptLegacyStore(
  legacy: KeyValueStore,
  store: KeyValueStore,
  connection: ScormConnection,
  lmsPackage: LmsPackageConfig,
): Promise<void> {
  const isOwn = await belongsTo(legacy, connection.suspendData);
  const { grade } =
    lmsPackage.exam === null
      ? computePackageResult(lmsPackage, await readLegacyGrades(legacy, lmsPackage.levels))
      : (await LmsSyncedRecords.read(legacy)).result(lmsPackage);
  const isSafe = isOwn || grade <= connection.recorded.grade;
  await copy(legacy, store, (key) => key !== SYNC_STATE_STORAGE_KEY && (isSafe || !GRADED_KEY.test(key)));
  // Written last, so that an interrupted copy is repeated.
  if (isOwn) await store.write(SYNC_STATE_STORAGE_KEY, await readLocalSyncState(legacy));
}

/** Whether the store has served only this attempt, or has a run or an exam attempt in common with it. */
async function belongsTo(legacy: KeyValueStore, suspendData: string): Promise<boolean> {
  const { writer, taken } = await readLocalSyncState(legacy);
  if (taken === '' && writer === parseSuspendData(suspendData).writer) return true;
  for (const { key, value } of unpackSuspendEntries(suspendData)) {
    const local = await legacy.read(key);
    if (local === undefined) continue;
    if (key.startsWith('run:') && getRunSeed(local as RunRecord) === (value as CompactRun)[3]) return true;
    if (
      key.startsWith('exam:') &&
      (local as ExamRecord).begun.includes((value as ExamRecord).begun.at(-1) ?? -1)
    )
      return true;
  }
  return false;
}
