import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type DesignTest, startDesignTest } from '../../../src/app/game/design-scores/design-tests.ts';
import { prepareDesignScores } from '../../../src/app/game/design-scores/prepare-design-scores.ts';
import {
  MAX_STORED_SCORES,
  readStoredScores,
  storeScores,
} from '../../../src/app/game/design-scores/stored-design-scores.ts';
import type { DesignMessage } from '../../../src/app/game/design-scores/trial-worker.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getNamedFaultyDesign, testDesigns } from '../../support/designs/challenge-runs.ts';

const level = getBuiltInLevel('55-design-small-office');
const scores = { cost: 1, downtimeMinutes: 2 };
const workers: FakeWorker[] = [];

class FakeWorker {
  onmessage: ((event: { data: DesignMessage }) => void) | null = null;
  onerror: (() => void) | null = null;
  readonly terminate = vi.fn();
  postMessage(): void {
    workers.push(this);
  }
}

beforeEach(() => {
  workers.length = 0;
  vi.stubGlobal('Worker', FakeWorker);
});
afterEach(() => void vi.unstubAllGlobals());

it('gives the report the scores from the worker', async () => {
  const session = testDesigns([getNamedFaultyDesign('one-switch')]);
  session.submit({ type: 'submitDesign' });
  const prepared = prepareDesignScores(createInMemoryStore(), session);
  await vi.waitFor(() => expect(workers).toHaveLength(1), 10_000);
  workers[0]?.onmessage?.({ data: { kind: 'result', scores, problems: [] } });
  await prepared;
  expect(session.report().design).toEqual(scores);
});

it('shares one worker until the last caller cancels, and reports a crash', () => {
  const design = getNamedFaultyDesign('only-a-cluster');
  const seen: DesignTest['status'][] = [];
  const start = () =>
    startDesignTest(createInMemoryStore(), level, design, ({ status }) => seen.push(status));
  const [first, second] = [start(), start()];
  first();
  expect(workers.map(({ terminate }) => terminate.mock.calls.length)).toEqual([0]);
  second();
  expect(workers[0]?.terminate).toHaveBeenCalled();
  start();
  workers[1]?.onerror?.();
  expect(seen).toEqual(['running', 'running', 'running', 'failed']);
});

it('stores a bounded number of scores, and discards those of another build', async () => {
  const storage = createInMemoryStore();
  await storeScores(storage, 'oldest', scores);
  const stored = (await storage.read('design-scores')) as { entries: unknown[] };
  const filler = Array.from({ length: MAX_STORED_SCORES - 1 }, (_, index) => [`${index}`, scores]);
  await storage.write('design-scores', { ...stored, entries: [...stored.entries, ...filler] });
  expect(await readStoredScores(storage, 'oldest')).toEqual(scores);
  await storeScores(storage, 'newest', scores);
  expect(await readStoredScores(storage, 'oldest')).toBeUndefined();
  await storage.write('design-scores', { ...stored, build: 'earlier' });
  expect(await readStoredScores(storage, 'oldest')).toBeUndefined();
});
