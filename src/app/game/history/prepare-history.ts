import type { SavedHistory, SaveError, Session } from '#session';
import type { HistoryReply, RunWorkerRequest } from '../run-worker.ts';
import { startRunWorker } from '../start-run-worker.ts';

/** Up to this value of `world.seq`, replaying a run takes about as long as starting a worker. */
const MAX_SHORT_RUN_SEQ = 1000;

const replays = new WeakMap<SavedHistory, Promise<SaveError | null>>();
/** Stops the latest replay. A tab shows one run at a time, so a new replay replaces it. */
let stopReplay = (): void => {};

/** Whether returning to a time before the run was saved would now block the main thread noticeably. */
export const isHistoryPending = ({ savedHistory }: Session): boolean =>
  savedHistory?.isLoaded() === false && savedHistory.request.endSeq > MAX_SHORT_RUN_SEQ;

/**
 * Replays the history of a long, resumed run in a worker. Resolves to an error if the log does not reproduce the
 * saved world. It never rejects: if the worker cannot run, the session replays its history itself when needed.
 */
export function prepareHistory(session: Session): Promise<SaveError | null> {
  const history = session.savedHistory;
  if (history === null || !isHistoryPending(session)) return Promise.resolve(null);
  const replay = replays.get(history) ?? replayInWorker(history).catch(() => null);
  replays.set(history, replay);
  return replay;
}

function replayInWorker(history: SavedHistory): Promise<SaveError | null> {
  stopReplay();
  return new Promise((resolve) => {
    const worker = startRunWorker();
    const finish = (error: SaveError | null) => {
      stopReplay = () => {};
      worker.terminate();
      resolve(error);
    };
    // Whatever waits for a replaced replay belongs to a closed screen, so it must not continue.
    stopReplay = () => {
      worker.terminate();
      replays.delete(history);
    };
    worker.onerror = () => finish(null);
    worker.onmessage = ({ data }: MessageEvent<HistoryReply>) => {
      if (data.ok) history.load(data.value);
      finish(data.ok ? null : data.error);
    };
    worker.postMessage({ history: history.request } satisfies RunWorkerRequest);
  });
}
