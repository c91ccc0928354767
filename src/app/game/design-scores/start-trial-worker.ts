import type { TrialRequest } from './trial-worker.ts';

/** The built file's name contains a hash of its content, which includes the hashed name of the worker's file. */
export const TRIAL_WORKER_BUILD = import.meta.url.slice(import.meta.url.lastIndexOf('/') + 1);

/** A view can take longer to draw than a trial takes to run, so the messages are delivered in batches. */
const BATCH_MS = 200;

/** Starts a worker that runs trials. Returns a function that stops it, after which no callback runs. */
export function startTrialWorker<Message>(
  request: TrialRequest,
  onMessage: (message: Message) => void,
  onError: () => void,
): () => void {
  const worker = new Worker(new URL('./trial-worker.ts', import.meta.url), { type: 'module' });
  const waiting: Message[] = [];
  const timer = setInterval(() => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) onMessage(next);
  }, BATCH_MS);
  const stop = () => {
    clearInterval(timer);
    waiting.length = 0;
    worker.onmessage = null;
    worker.onerror = null;
    worker.terminate();
  };
  worker.onmessage = ({ data }: MessageEvent<Message>) => waiting.push(data);
  worker.onerror = () => {
    stop();
    onError();
  };
  worker.postMessage(request);
  return stop;
}
