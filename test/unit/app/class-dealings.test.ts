import { expect, it } from 'vitest';
import type { Order } from '#classroom';
import { ms } from '#kernel';
import { createSession } from '#session';
import { deal } from '../../../src/app/class/dealings.ts';
import { levelCalled } from '../../levels/support.ts';

const say = (n: number, at: number | null): Order => ({
  n,
  id: `say-${n}`,
  to: 'all',
  at,
  given: 0,
  say: `Message ${n}`,
});

it('what a trainer has planned to say is said at its minute, also to who comes later', () => {
  const session = createSession({ level: levelCalled('06-somebody-elses-cluster'), seed: 1 });
  const dealings = deal(session, [say(1, 600_000), say(2, null)], () => {});
  const heard = () => dealings.said.get().map(({ n }) => n);
  expect(heard()).toEqual([2]);
  dealings.take([say(3, 300_000)]);
  expect(heard()).toEqual([2]);
  session.advanceTo(ms(400_000));
  expect(heard()).toEqual([2, 3]);
  session.advanceTo(ms(600_000));
  expect(heard()).toEqual([2, 3, 1]);
});

it('what a trainer takes back before its minute is not said', () => {
  const session = createSession({ level: levelCalled('06-somebody-elses-cluster'), seed: 1 });
  const withdraw = (n: number, which: number): Order => ({
    n,
    id: `withdraw-${n}`,
    to: 'all',
    at: null,
    given: 0,
    withdraw: which,
  });
  const dealings = deal(session, [say(1, 600_000)], () => {});
  dealings.take([withdraw(2, 1), say(3, 600_000), say(4, 600_000), withdraw(5, 4)]);
  session.advanceTo(ms(700_000));
  expect(dealings.said.get().map(({ n }) => n)).toEqual([3]);
});

it('the trainer learns whether his question for the keyboard was answered', () => {
  const session = createSession({ level: levelCalled('06-somebody-elses-cluster'), seed: 1 });
  const told: object[] = [];
  const dealings = deal(session, [], (state) => told.push(state));
  const question: Order = { n: 1, id: 'a', to: ['me'], at: null, given: 0, lend: true };
  dealings.take([question]);
  dealings.lend(false);
  dealings.take([{ ...question, n: 2 }]);
  dealings.lend(true);
  expect(told).toMatchObject([
    { isAsked: true, isLent: false },
    { isAsked: false, isLent: false },
    { isAsked: true, isLent: false },
    { isAsked: false, isLent: true },
  ]);
});
