import { type HelpOptions, type HelpPlan, type Session, toHelpRequest } from '#session';
import type { RunWorkerRequest } from '../run-worker.ts';
import { startRunWorker } from '../start-run-worker.ts';

/** Makes the plans for one run, one at a time. */
export interface Planner {
  plan(options: HelpOptions): Promise<HelpPlan>;
  /** Frees the worker. A plan in progress is never delivered, and the next one starts a new worker. */
  stop(): void;
}

/** Plans in a worker or, if the browser cannot run one, on the main thread. */
export function createPlanner(session: Session): Planner {
  let worker: Worker | undefined;
  const planInWorker = (options: HelpOptions) =>
    new Promise<HelpPlan>((resolve, reject) => {
      worker ??= startRunWorker();
      worker.onmessage = ({ data }: MessageEvent<HelpPlan>) => resolve(data);
      worker.onerror = reject;
      worker.postMessage({ help: toHelpRequest(session, options) } satisfies RunWorkerRequest);
    });
  const stop = () => {
    worker?.terminate();
    worker = undefined;
  };
  return {
    plan: (options) =>
      planInWorker(options).catch(async () => {
        stop();
        return (await import('./plan-on-main-thread.ts')).getNextStep(session, options).plan;
      }),
    stop,
  };
}
