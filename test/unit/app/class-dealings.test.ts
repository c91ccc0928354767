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

it('delivers instructor messages at their scheduled time, even to trainees who join late', () => {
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

it('does not deliver a message that the instructor withdraws before it is due', () => {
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

it('reports whether the trainee accepted or declined a remote control request', () => {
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
