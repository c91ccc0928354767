import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { runningProcesses } from './processes.ts';

/** The MSExchangeIS performance counters that show how fragmented the store's address space is. */
export interface StoreMemoryCounters {
  readonly largestBlockKb: number;
  /** The number of free blocks of at least 16 MB. */
  readonly largeFreeBlocks: number;
}

/** Returns the counters, or null if the store is not running. Event 9582 warns below 32 MB (F2-31) [SIM]. */
export function readStoreMemoryCounters(world: World, node: ComputerNode): StoreMemoryCounters | null {
  if (!runningProcesses(world, node).some(({ image }) => image === 'store.exe')) return null;
  return node.memoryFragmented === true
    ? { largestBlockKb: 21_504, largeFreeBlocks: 1 }
    : { largestBlockKb: 626_688, largeFreeBlocks: 9 };
}
