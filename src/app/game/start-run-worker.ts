export const startRunWorker = (): Worker =>
  new Worker(new URL('./run-worker.ts', import.meta.url), { type: 'module' });
