import { z } from 'zod/mini';
import { type DesignScores, weaknessIds } from '#domain';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { TRIAL_WORKER_BUILD } from './start-trial-worker.ts';

const STORAGE_KEY = 'design-scores';
export const MAX_STORED_SCORES = 400;

/** Returns the stored entries, oldest first. Scores from a different build are discarded. */
function parseEntries(value: unknown) {
  const weaknesses = z.optional(z.array(z.object({ weakness: z.enum(weaknessIds), subject: z.string() })));
  const scores = z.object({ cost: z.number(), downtimeMinutes: z.nullable(z.number()), weaknesses });
  const entries = z.array(z.tuple([z.string(), scores]));
  return z.object({ build: z.literal(TRIAL_WORKER_BUILD), entries }).safeParse(value).data?.entries ?? [];
}

export async function readStoredScores(
  storage: KeyValueStore,
  key: string,
): Promise<DesignScores | undefined> {
  return parseEntries(await storage.read(STORAGE_KEY)).find(([stored]) => stored === key)?.[1];
}

export async function storeScores(storage: KeyValueStore, key: string, scores: DesignScores): Promise<void> {
  await storage.update(STORAGE_KEY, (current) => {
    const others = parseEntries(current).filter(([stored]) => stored !== key);
    return { build: TRIAL_WORKER_BUILD, entries: [...others, [key, scores]].slice(-MAX_STORED_SCORES) };
  });
}
