import { setImmediate } from 'node:timers/promises';
import type { CompiledLevel } from '#levels';
import { simulateNextSetupEvent } from '#session';

const SLICE_MS = 5;

/** Setups that are waiting for a time slice, with the number of slices that each has had. */
const waiting: { readonly slices: number; readonly resume: () => void }[] = [];

/**
 * Simulates and caches a level's setup steps in time slices. Most take a few milliseconds, but some variants
 * take a second, which would otherwise delay every other trainee while a class is starting.
 */
export async function precomputeInitialWorld(level: CompiledLevel, seed: number): Promise<void> {
  if (level.past === null) return;
  for (let slices = 1; !runSlice(level, seed); slices++)
    await new Promise<void>((resume) => {
      if (waiting.push({ slices, resume }) === 1) void resumeNext();
    });
}

function runSlice(level: CompiledLevel, seed: number): boolean {
  const end = performance.now() + SLICE_MS;
  do {
    if (simulateNextSetupEvent(level, seed) !== null) return true;
  } while (performance.now() < end);
  return false;
}

/**
 * Resumes one setup per turn of the event loop. The one with the fewest slices goes first, so short setups
 * finish first.
 */
async function resumeNext(): Promise<void> {
  await setImmediate();
  waiting
    .sort((a, b) => b.slices - a.slices)
    .pop()
    ?.resume();
  if (waiting.length > 0) void resumeNext();
}
