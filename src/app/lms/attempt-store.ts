import { hashOf } from '#kernel';
import { type LmsLine, type LmsPackage, readKept, type ShortRun } from '#lms';
import type { ExamRecord } from '../exam/exam-record.ts';
import { type Keeper, memoryKeeper } from '../store/keeper.ts';
import { type RunRecord, seedOfRun } from '../store/runs.ts';
import { KeptThings } from './kept-things.ts';
import { lmsKeeper } from './lms-keeper.ts';
import { homeOfPackage } from './lms-package.ts';
import { entriesOf, randomId, readSyncState, SYNC_KEY } from './suspend-data.ts';

/** Starts the ID of an attempt that began in release 8a3d0fce, which used one store for all attempts and activities. */
const LEGACY_PREFIX = '_';
const GRADED_KEY = /^(?:progress$|(?:run|exam|exam-room):)/;

interface Attempt {
  readonly id: string;
  readonly store: Keeper;
  /** Records that the LMS knows the ID. From then on, empty suspend data means a new attempt. */
  markCommitted(): void;
}

/** The store that belongs to no particular attempt. */
export const sharedStore = (browser: Keeper, learner: string, of: LmsPackage): Keeper =>
  lmsKeeper(browser, `lms:${learner}:${homeOfPackage(of)}:`);

/** Opens the store of the attempt that the suspend data names. An ungraded session gets a temporary copy. */
export async function openAttempt(browser: Keeper, line: LmsLine, of: LmsPackage): Promise<Attempt> {
  const attempts = lmsKeeper(browser, `lms-attempts:${line.learner}:${homeOfPackage(of)}:`);
  const activity = String(document.URL).replace(/#.*/, '');
  const pendingKey = `pending:${activity}`;
  const pendingId = (await attempts.read(pendingKey)) as string | undefined;
  const isNew = line.kept === '';
  const id = isNew
    ? (pendingId ?? randomId())
    : (readKept(line.kept).attempt ?? LEGACY_PREFIX + hashOf([activity, line.kept]));
  let isPending = isNew && line.isGraded;
  if (isPending) await attempts.write(pendingKey, id);
  else if (!isNew && id === pendingId) await attempts.remove(pendingKey);

  const saved = lmsKeeper(attempts, `${id}:`);
  const store = line.isGraded ? saved : lmsKeeper(memoryKeeper(), `${randomId()}:`);
  if (store !== saved) await copy(saved, store);
  if (id.startsWith(LEGACY_PREFIX) && (await store.read(SYNC_KEY)) === undefined)
    await adoptLegacyStore(sharedStore(browser, line.learner, of), store, line, of);
  return {
    id,
    store,
    markCommitted() {
      if (isPending) void attempts.remove(pendingKey);
      isPending = false;
    },
  };
}

async function copy(from: Keeper, to: Keeper, includes = (_key: string) => true): Promise<void> {
  for (const key of (await from.keys()).filter(includes)) await to.write(key, await from.read(key));
}

/** Copies the legacy store, except for results that would raise the grade and may come from a different activity. */
async function adoptLegacyStore(legacy: Keeper, store: Keeper, line: LmsLine, of: LmsPackage): Promise<void> {
  const isOwn = await belongsTo(legacy, line.kept);
  const isSafe = isOwn || (await KeptThings.read(legacy)).standing(of).grade <= line.recorded.grade;
  await copy(legacy, store, (key) => key !== SYNC_KEY && (isSafe || !GRADED_KEY.test(key)));
  // Written last, so that an interrupted copy is repeated.
  if (isOwn) await store.write(SYNC_KEY, await readSyncState(legacy));
}

/** Whether the store has served only this attempt, or has a run or an exam attempt in common with it. */
async function belongsTo(legacy: Keeper, suspendData: string): Promise<boolean> {
  const { writer, taken } = await readSyncState(legacy);
  if (taken === '' && writer === readKept(suspendData).writer) return true;
  for (const { key, value } of entriesOf(suspendData)) {
    const local = await legacy.read(key);
    if (local === undefined) continue;
    if (key.startsWith('run:') && seedOfRun(local as RunRecord) === (value as ShortRun)[3]) return true;
    if (
      key.startsWith('exam:') &&
      (local as ExamRecord).begun.includes((value as ExamRecord).begun.at(-1) ?? -1)
    )
      return true;
  }
  return false;
}
