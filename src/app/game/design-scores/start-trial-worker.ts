import type { TrialRequest } from './trial-worker.ts';

/** The built file's name contains a hash of its content, which includes the hashed name of the worker's file. */
export const TRIAL_WORKER_BUILD = import.meta.url.slice(import.meta.url.lastIndexOf('/') + 1);

/** Starts a worker that runs trials. Returns a function that stops it, after which no callback runs. */
export function startTrialWorker<Message>(
  request: TrialRequest,
  onMessage: (message: Message) => void,
  onError: () => void,
): () => void {
  const worker = new Worker(new URL('./trial-worker.ts', import.meta.url), { type: 'module' });
  const stop = () => {
    worker.onmessage = null;
    worker.onerror = null;
    worker.terminate();
  };
  worker.onmessage = ({ data }: MessageEvent<Message>) => onMessage(data);
  worker.onerror = () => {
    stop();
    onError();
  };
  worker.postMessage(request);
  return stop;
}
