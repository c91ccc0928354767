import { setImmediate } from 'node:timers/promises';

/** How long a task can keep the event loop before network traffic gets a turn. */
const SLICE_MS = 20;

let slice: { readonly startedAt: number; readonly end: Promise<void> } | null = null;

/** Call this between the steps of a long task. Awaiting a promise that is already resolved does not yield. */
export async function yieldIfBusy(): Promise<void> {
  slice ??= {
    startedAt: performance.now(),
    end: setImmediate().then(() => {
      slice = null;
    }),
  };
  if (performance.now() - slice.startedAt > SLICE_MS) await slice.end;
}

/** Like `Array.prototype.map`, but lets the server handle requests in the meantime. */
export async function mapInSlices<Item, Result>(
  items: readonly Item[],
  convert: (item: Item) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const item of items) {
    results.push(convert(item));
    await yieldIfBusy();
  }
  return results;
}
