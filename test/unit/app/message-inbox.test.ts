import { expect, it } from 'vitest';
import type { InstructorCommand } from '#classroom';
import { createMessageInbox } from '../../../src/app/classroom/trainee/message-inbox.ts';
import { createStore } from '../../../src/app/platform/store/external-store.ts';

const say = (n: number, at: number | null): InstructorCommand => ({
  n,
  id: 'a',
  to: 'all',
  at,
  given: 0,
  say: 'Hi',
});

it('keeps messages unread until they are acknowledged, and repeats scheduled ones after a restart', () => {
  const shown = [say(1, null), say(2, 60_000)];
  const messages = createStore<readonly InstructorCommand[]>(shown);
  let receipts: readonly string[] = [];
  const open = (restarts: number) =>
    createMessageInbox(messages, restarts, receipts, (next) => {
      receipts = next;
    });
  const numbersIn = ({ unread }: ReturnType<typeof open>) => unread.get().map(({ n }) => n);
  const inbox = open(0);
  messages.set([...shown, say(3, null)]);
  expect(numbersIn(inbox)).toEqual([1, 2, 3]);
  inbox.acknowledge(shown);
  expect([inbox, open(0), open(1)].map(numbersIn)).toEqual([[3], [3], [2, 3]]);
});
