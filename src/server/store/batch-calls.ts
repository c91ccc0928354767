import { setImmediate } from 'node:timers/promises';
import { MAX_BATCH_SIZE } from './database.ts';

/**
 * Combines the calls made in one turn of the event loop into one call of `run`, whose result they all receive.
 * When a server fails, its desks reconnect together, and a query for each would keep them all waiting.
 */
export function batchCalls<Item, Result>(
  run: (items: readonly Item[]) => Promise<Result>,
): (item: Item) => Promise<Result> {
  let open: { readonly items: Item[]; readonly result: Promise<Result> } | null = null;
  const start = () => {
    const items: Item[] = [];
    const result = setImmediate().then(() => {
      if (open?.items === items) open = null;
      return run(items);
    });
    return { items, result };
  };
  return (item) => {
    if (open === null || open.items.length === MAX_BATCH_SIZE) open = start();
    open.items.push(item);
    return open.result;
  };
}
