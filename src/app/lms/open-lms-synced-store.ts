import {
  type LmsPackageConfig,
  parseSuspendData,
  ScormConnection,
  type ScormPageEnvironment,
  serializeSuspendData,
} from '#lms';
import { createStore, type ReadableStore } from '../platform/store/external-store.ts';
import { type KeyValueStore, openKeyValueStore } from '../platform/store/key-value-store.ts';
import { lmsLaunch } from '../study/exam/lms-launch.ts';
import { setPassMark } from '../study/exam/passing-score.ts';
import { createCrossAttemptStore, openLmsAttempt, withholdGradedWork } from './attempt-store.ts';
import { InteractionReporter } from './interaction-reporter.ts';
import { createGradeRecord } from './legacy-grades.ts';
import { type LmsStatus, lmsStatusStore, updateLmsStatus } from './lms-status.ts';
import { LmsSyncedRecords } from './lms-synced-records.ts';
import { openPackageAttempt } from './package-attempt.ts';
import { createPrefixedStore } from './prefixed-store.ts';
import { importSuspendData, isPackageRun } from './suspend-data.ts';

/** How long a save can wait if only time has advanced. It limits what is lost by resuming on another computer. */
const MAX_SEND_DELAY_MS = 30_000;
const CHECK_TIMEOUT_MS = 10_000;
const NO_CONNECTION = { mode: 'practice', recorded: { grade: 0, status: 'incomplete' } } as const;

/** Connects to the LMS and returns the current attempt's store, which reports its changes to the LMS. */
export async function openLmsSyncedStore(lmsPackage: LmsPackageConfig): Promise<KeyValueStore> {
  const statusChanges = createStore(0);
  const connection = ScormConnection.open(
    window,
    lmsPackage.version,
    browserHost(() => statusChanges.set(statusChanges.get() + 1)),
  );
  const browser = await openKeyValueStore();
  const { exam, passMark, isOneSitting = false } = lmsPackage;
  const { mode, recorded } = connection ?? NO_CONNECTION;
  lmsLaunch.set({ mode, recorded, isOneSitting });
  updateLmsStatus({
    line: stateOf(connection),
    isLong: false,
    isCondensed: false,
    hasLocalFiles: false,
    isForeign: false,
    result: recorded,
  });
  if (exam !== null) setPassMark(connection?.adoptPassMark(passMark) ?? passMark);
  const store =
    connection === null
      ? createCrossAttemptStore(browser, '', lmsPackage)
      : await syncAttempt(browser, connection, lmsPackage, statusChanges);
  await openPackageAttempt(store, lmsPackage);
  return store;
}

/** Opens the store of the LMS attempt and keeps the LMS up to date with it. */
async function syncAttempt(
  browser: KeyValueStore,
  connection: ScormConnection,
  lmsPackage: LmsPackageConfig,
  statusChanges: ReadableStore<number>,
): Promise<KeyValueStore> {
  const { exam } = lmsPackage;
  const { recorded } = connection;
  const attempt = await openLmsAttempt(browser, connection, lmsPackage);
  const { writer, unreadable } = await importSuspendData(attempt.store, connection.suspendData, lmsPackage);
  await createGradeRecord(attempt.store, lmsPackage, recorded);
  if (!connection.isGraded) await withholdGradedWork(attempt.store);
  const records = await LmsSyncedRecords.read(attempt.store, unreadable);
  updateLmsStatus({ isForeign: Object.keys(unreadable).some((key) => isPackageRun(lmsPackage, key)) });
  if (exam !== null) noteGradedSittings(records.pastAttempts(exam));
  const interactions = new InteractionReporter(connection, attempt.store, lmsPackage);
  let delayedSend: number | undefined;
  let previous = records.result(lmsPackage);

  statusChanges.subscribe(() => {
    updateLmsStatus({ line: stateOf(connection), result: connection.result });
    if (connection.hasCommitted) attempt.markCommitted();
  });
  const send = () => {
    clearTimeout(delayedSend);
    delayedSend = undefined;
    if (!connection.isGraded) return;
    const result = records.result(lmsPackage);
    // An unfinished run can lose points, for example through a mistake in its wrap-up.
    const hasLostPass = previous.status === 'passed' && result.status !== 'passed';
    if (result.grade < previous.grade || hasLostPass) connection.withdrawResult();
    previous = result;
    const isUnscored = result.grade === 0 && connection.grade === 0;
    const header = { writer, attempt: attempt.id, isUnscored, reported: interactions.reported };
    const serialize = (parts: readonly string[]) =>
      serializeSuspendData({ ...header, parts }, connection.limit);
    const { parts, required, ...omitted } = records.packed(connection.limit - serialize([]).text.length);
    const { text, left } = serialize(parts);
    connection.send(result, text);
    updateLmsStatus({
      isLong: required.some((run) => run === null || left.includes(run)) || !connection.isSuspendDataSaved,
      ...omitted,
    });
  };

  const reportInteractions = () => {
    const numbers = exam === null ? [] : records.pastAttempts(exam).map(({ number }) => number);
    // If the code cannot be loaded while offline, the next change or visit tries again.
    interactions.report(numbers, send).catch(() => {});
  };

  // Register a new attempt, or deliver what an earlier visit could not.
  const isLastWriter = parseSuspendData(connection.suspendData).writer === writer;
  const { grade, status, isResumable } = previous;
  const isRegraded = exam !== null && status !== 'incomplete' && status !== recorded.status;
  if (connection.suspendData === '' || isLastWriter || isRegraded || isResumable || grade > recorded.grade)
    send();
  reportInteractions();
  watchPage(connection, send, () => delayedSend !== undefined);
  return createPrefixedStore(attempt.store, '', trackPersistence(browser), (key, value) => {
    if (records.update(key, value)) {
      send();
      reportInteractions();
    } else delayedSend ??= window.setTimeout(send, MAX_SEND_DELAY_MS);
  });
}

/** Only a graded session saves anything, so the sittings that exist at launch were all graded. */
function noteGradedSittings(past: readonly { readonly number: string }[]): void {
  const launch = lmsLaunch.get();
  if (launch !== null) lmsLaunch.set({ ...launch, gradedSittings: past.map(({ number }) => number) });
}

/** The store counts as persistent if browser storage works or the LMS can hold the whole run. */
function trackPersistence(browser: KeyValueStore): KeyValueStore['isPersistent'] {
  const isLasting = createStore(true);
  const update = () => {
    const { isLong, hasLocalFiles } = lmsStatusStore.get();
    isLasting.set(browser.isPersistent.get() || !(isLong || hasLocalFiles));
  };
  lmsStatusStore.subscribe(update);
  browser.isPersistent.subscribe(update);
  update();
  return isLasting;
}

function stateOf(connection: ScormConnection | null): LmsStatus['line'] {
  if (connection === null) return 'none';
  if (!connection.isGraded) return 'ungraded';
  if (!connection.isSynced) return 'waiting';
  return connection.isSending ? 'sending' : 'arrived';
}

function browserHost(onStatusChange: () => void): ScormPageEnvironment {
  return {
    now: () => performance.now(),
    schedule(ms, callback) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    onStatusChange,
    checkConnection(done) {
      // An offline player opens the package from local files and has no server to check.
      if (!/^https?:/.test(document.URL)) return done(true);
      const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS);
      fetch(document.URL, { cache: 'no-store', redirect: 'manual', signal }).then(
        // A redirect leads to the sign-in page: the LMS session has expired.
        ({ status, type }) => done(status < 500 && type !== 'opaqueredirect'),
        () => done(false),
      );
    },
  };
}

/** Syncs when the page is hidden or the network returns, and ends the session when the page unloads. */
function watchPage(connection: ScormConnection, send: () => void, isSendDue: () => boolean): void {
  window.addEventListener('online', () => connection.retryNow());
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) send();
  });
  window.addEventListener('pagehide', () => {
    // Some browsers hide the page only after this event.
    if (isSendDue()) send();
    connection.close();
  });
  // A page restored from the back/forward cache has already ended its SCORM session, so it must reload.
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) location.reload();
  });
}
