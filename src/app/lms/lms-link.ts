import { type Host, LmsLine, type LmsPackage, readKept, writeKept } from '#lms';
import { createStore } from '../store/external-store.ts';
import { type Keeper, openKeeper } from '../store/keeper.ts';
import { openAttempt, sharedStore } from './attempt-store.ts';
import { KeptThings } from './kept-things.ts';
import { lmsKeeper } from './lms-keeper.ts';
import { type LmsNews, lmsNews, tellNews } from './lms-news.ts';
import { importSuspendData } from './suspend-data.ts';

/**
 * The sync interval while only time is advancing. It limits how much is lost when resuming on another
 * computer.
 */
const SEND_EVERY_MS = 30_000;
const CHECK_TIMEOUT_MS = 10_000;

/** Connects to the LMS and returns the game's store for the current attempt. Changes to it are reported to the LMS. */
export async function openLink(of: LmsPackage): Promise<Keeper> {
  const line = LmsLine.open(
    window,
    of.version,
    browserHost(() => onNews()),
  );
  const browser = await openKeeper();
  tellNews({ line: stateOf(line), isLong: false, isForeign: false });
  if (line === null) return sharedStore(browser, '', of);
  const attempt = await openAttempt(browser, line, of);
  const { writer, unreadable } = await importSuspendData(attempt.store, line.kept);
  const things = await KeptThings.read(attempt.store, unreadable);
  tellNews({ isForeign: Object.keys(unreadable).length > 0 });
  let sentAt = performance.now();

  const onNews = () => {
    tellNews({ line: stateOf(line) });
    if (line.hasCommitted) attempt.markCommitted();
  };
  const send = () => {
    if (!line.isGraded) return;
    const { parts, required } = things.packed();
    const standing = things.standing(of);
    const isUnscored = standing.grade === 0 && line.grade === 0;
    const { text, left } = writeKept({ writer, attempt: attempt.id, isUnscored, parts }, line.limit);
    sentAt = performance.now();
    line.send(standing, text);
    tellNews({ isLong: required.some((run) => run === null || left.includes(run)) || !line.isKept });
  };

  // Progress is safe if either the browser or the LMS has it.
  const isLasting = createStore(true);
  const follow = () => isLasting.set(browser.isLasting.get() || !lmsNews.get().isLong);
  lmsNews.subscribe(follow);
  browser.isLasting.subscribe(follow);

  // Register a new attempt, or deliver what an earlier visit could not.
  const isLastWriter = readKept(line.kept).writer === writer;
  if (line.kept === '' || isLastWriter || things.standing(of).grade > line.recorded.grade) send();
  watchPage(line, send);
  return lmsKeeper(attempt.store, '', isLasting, (key, value) => {
    if (things.note(key, value) || performance.now() - sentAt > SEND_EVERY_MS) send();
  });
}

function stateOf(line: LmsLine | null): LmsNews['line'] {
  if (line === null) return 'none';
  if (!line.isGraded) return 'ungraded';
  if (!line.hasArrived) return 'waiting';
  return line.isSending ? 'sending' : 'arrived';
}

function browserHost(onNews: () => void): Host {
  return {
    now: () => performance.now(),
    later(ms, callback) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    onNews,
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
function watchPage(line: LmsLine, send: () => void): void {
  window.addEventListener('online', () => line.tryAgain());
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) send();
  });
  window.addEventListener('pagehide', () => line.close());
  // A page restored from the back/forward cache has already ended its SCORM session, so it must reload.
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) location.reload();
  });
}
