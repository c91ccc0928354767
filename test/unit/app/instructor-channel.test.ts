import { expect, it } from 'vitest';
import type { InstructorCommand } from '#classroom';
import { ms } from '#kernel';
import { createSession } from '#session';
import { createInstructorChannel } from '../../../src/app/classroom/trainee/instructor-channel.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const say = (n: number, at: number | null): InstructorCommand => ({
  n,
  id: `say-${n}`,
  to: 'all',
  at,
  given: 0,
  say: `Message ${n}`,
});

it('delivers instructor messages at their scheduled time, even to trainees who join late', () => {
  const session = createSession({ level: getBuiltInLevel('06-somebody-elses-cluster'), seed: 1 });
  const channel = createInstructorChannel(session, [say(1, 600_000), say(2, null)], () => {});
  const deliveredMessages = () => channel.messages.get().map(({ n }) => n);
  expect(deliveredMessages()).toEqual([2]);
  channel.take([say(3, 300_000)]);
  expect(deliveredMessages()).toEqual([2]);
  session.advanceTo(ms(400_000));
  expect(deliveredMessages()).toEqual([2, 3]);
  session.advanceTo(ms(600_000));
  expect(deliveredMessages()).toEqual([2, 3, 1]);
});

it('does not deliver a message that the instructor withdraws before it is due', () => {
  const session = createSession({ level: getBuiltInLevel('06-somebody-elses-cluster'), seed: 1 });
  const withdraw = (n: number, which: number): InstructorCommand => ({
    n,
    id: `withdraw-${n}`,
    to: 'all',
    at: null,
    given: 0,
    withdraw: which,
  });
  const channel = createInstructorChannel(session, [say(1, 600_000)], () => {});
  channel.take([withdraw(2, 1), say(3, 600_000), say(4, 600_000), withdraw(5, 4)]);
  session.advanceTo(ms(700_000));
  expect(channel.messages.get().map(({ n }) => n)).toEqual([3]);
});

it('reports whether the trainee accepted or declined a remote control request', () => {
  const session = createSession({ level: getBuiltInLevel('06-somebody-elses-cluster'), seed: 1 });
  const reportedStates: object[] = [];
  const channel = createInstructorChannel(session, [], (state) => reportedStates.push(state));
  const request: InstructorCommand = { n: 1, id: 'a', to: ['me'], at: null, given: 0, lend: true };
  channel.take([request]);
  channel.lend(false);
  channel.take([{ ...request, n: 2 }]);
  channel.lend(true);
  expect(reportedStates).toMatchObject([
    { isAsked: true, isLent: false },
    { isAsked: false, isLent: false },
    { isAsked: true, isLent: false },
    { isAsked: false, isLent: true },
  ]);
});
