import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createActor } from 'xstate';
import type { ExamAction } from '#exam';
import { examSyncMachine } from '../../../src/app/classroom/hosted-exam/exam-sync-machine.ts';

const wait = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

function start({ saveLab = () => wait(100), requestMs = 10 } = {}) {
  const recorded: string[] = [];
  /** The number of recorded actions at the start of each request. */
  const requests: number[] = [];
  const actor = createActor(examSyncMachine, {
    input: {
      tick: () => {},
      endsLab: ({ act }) => act === 'endRoom',
      saveLab,
      record: ({ act }) => void recorded.push(act),
      async send() {
        const sent = recorded.length;
        requests.push(sent);
        await wait(requestMs);
        return recorded.length > sent;
      },
    },
  }).start();
  const act = (...actions: readonly ExamAction[]) => {
    for (const action of actions) actor.send({ type: 'act', action });
  };
  return { actor, act, recorded, requests };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['succeeds', () => wait(100)],
  ['fails', () => wait(100).then(() => Promise.reject(new Error('The save failed')))],
])('keeps actions in order behind a save that %s, even if the page is left', async (_outcome, saveLab) => {
  const { actor, act, recorded, requests } = start({ saveLab });
  act({ act: 'beginRoom' }, { act: 'endRoom' }, { act: 'finish' });
  actor.send({ type: 'close' });
  expect(recorded).toEqual(['beginRoom']);
  await vi.advanceTimersByTimeAsync(200);
  expect([recorded, requests.at(-1), vi.getTimerCount()]).toEqual([['beginRoom', 'endRoom', 'finish'], 3, 0]);
});

it('sends the actions that arrive during a request immediately after it', async () => {
  const { act, requests } = start();
  act({ act: 'beginRoom' }, { act: 'goTo', task: 1 }, { act: 'finish' });
  await vi.advanceTimersByTimeAsync(50);
  expect(requests).toEqual([1, 3]);
});

it.each([
  { requestMs: 10, count: 4 },
  { requestMs: 7500, count: 3 },
])(
  'syncs every five seconds, or right after a request that took $requestMs ms',
  async ({ requestMs, count }) => {
    const { requests } = start({ requestMs });
    await vi.advanceTimersByTimeAsync(17_500);
    expect(requests).toHaveLength(count);
  },
);
