import { describe, expect, it } from 'vitest';
import { clientMessageSchema, Desk, findStruggle } from '#classroom';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { TimedDesk } from '../../support/class/timed-desk.ts';

const start = (id = '02-two-of-everything') =>
  new TimedDesk(createSession({ level: getBuiltInLevel(id), seed: 1 }));

const REJECTED: Command = { type: 'connectCable', cableKind: 'fc', from: 'NODE1/psu2', to: 'ARRAY1/b0' };
const SAME_FEED: Command = { type: 'connectCable', cableKind: 'power', from: 'NODE1/psu2', to: 'PDU-A/out8' };
const CORRECT: Command = { type: 'connectCable', cableKind: 'power', from: 'NODE1/psu2', to: 'UPS-A/out3' };
const UNPLUG: Command = { type: 'disconnectCable', port: 'NODE1/psu2' };
const PAUSE: Command = { type: 'pauseNode', node: 'NODE2' };

function repeat(desk: TimedDesk, times: number, ...commands: readonly Command[]): void {
  for (let round = 0; round < times; round += 1)
    for (const command of commands) {
      desk.wait(20_000);
      desk.submit(command);
    }
}

function undo(desk: TimedDesk): void {
  const { session } = desk.desk;
  session.takeBack(session.log().length);
  desk.sync();
}

describe('repeating an action', () => {
  it('needs attention from the fourth rejection until the trainee makes progress', () => {
    const desk = start();
    expect(desk.desk.session.query(REJECTED).ok).toBe(false);
    repeat(desk, 3, REJECTED);
    expect(desk.struggle()).toBeUndefined();
    repeat(desk, 1, REJECTED);
    expect(desk.struggle()).toEqual({ kind: 'repeating', command: REJECTED, count: 4 });
    desk.submit(PAUSE);
    expect(desk.struggle()).toMatchObject({ kind: 'repeating' });
    desk.submit(CORRECT);
    expect(desk.struggle()).toBeUndefined();
  });

  it('names a change that is reversed again and again, and not its reversal', () => {
    const desk = start();
    repeat(desk, 4, PAUSE, { type: 'resumeNode', node: 'NODE2' });
    expect(desk.struggle()).toEqual({ kind: 'repeating', command: PAUSE, count: 4 });
  });

  it.each([SAME_FEED, CORRECT])('counts a change as progress only the first time: %j', (change) => {
    const desk = start();
    repeat(desk, 6, change, UNPLUG);
    expect(desk.struggle()).toMatchObject({ kind: 'repeating' });
  });

  it('counts a change that is undone again and again, but not the log that each undo sends again', () => {
    const desk = start();
    desk.submit(REJECTED);
    for (let round = 0; round < 5; round += 1) {
      desk.submit(PAUSE);
      undo(desk);
    }
    expect(desk.state?.effort?.actions.map(({ count }) => count)).toEqual([1, 5]);
    expect(desk.struggle()).toEqual({ kind: 'repeating', command: PAUSE, count: 5 });
  });

  it('ends when the trainee turns to other actions, stops for five minutes or goes offline', () => {
    const desk = start();
    repeat(desk, 4, REJECTED);
    expect(findStruggle(desk.state ?? expect.fail(), desk.clock + 30_000)).toBeUndefined();
    desk.wait(minutes(5) + 10_000, { isActive: false });
    expect(desk.struggle()).toBeUndefined();
    repeat(desk, 4, REJECTED);
    expect(desk.struggle()).toMatchObject({ count: 4 });
    for (const node of ['A', 'B', 'C', 'D']) desk.submit({ type: 'resumeNode', node });
    expect(desk.struggle()).toBeUndefined();
  });

  it('ignores the instructor, and never passes on a malformed command', () => {
    const desk = start();
    for (let round = 0; round < 4; round += 1) desk.desk.session.submit(PAUSE, 'instructor');
    desk.sync();
    expect(desk.desk.session.log()).toHaveLength(4);
    expect(desk.struggle()).toBeUndefined();
    const actions = [{ command: { type: 'connectCable' } as Command, count: 4, at: 0 }];
    const effort = { activeMs: 0, quietMs: 0, actions, resolved: [] };
    expect(findStruggle({ ...(desk.state ?? expect.fail()), effort }, 0)).toBeUndefined();
  });

  it("counts each of a teammate's blocked commands once, and omits one that would not fit in a message", () => {
    const desk = start();
    const block = (n: number, command: Command) => {
      desk.desk.noteTeamEvents([
        { n, id: '', member: 'technician', attempt: 1, action: { kind: 'blocked', command } },
      ]);
    };
    for (const n of [1, 2, 3]) block(n, REJECTED);
    desk.wait(30_000);
    block(4, REJECTED);
    block(5, { type: 'pauseNode', node: 'N'.repeat(60_000) });
    desk.wait(30_000);
    expect(desk.struggle()).toEqual({ kind: 'repeating', command: REJECTED, count: 4 });
    expect(clientMessageSchema.parse(desk.desk.nextUpdate({ attempt: 1, seq: 0 }))).toMatchObject({
      blocked: { length: 4 },
    });
  });
});

describe('staying on an objective', () => {
  it('needs attention after ten active minutes, despite an undo, until a part of the objective is done', () => {
    const desk = start();
    desk.wait(minutes(5));
    desk.submit(REJECTED);
    undo(desk);
    expect(desk.wait(minutes(5) - 10_000)).toBeUndefined();
    expect(desk.wait(10_000)).toEqual({ kind: 'stuck', activeMs: minutes(10) });
    desk.submit(CORRECT);
    expect(desk.state?.work?.met).toBe(0);
    expect(desk.struggle()).toBeUndefined();
  });

  it('allows fifteen minutes in a case', () => {
    const desk = start('63-dead-storage-path');
    desk.desk.session.advanceTo(minutes(30));
    expect(desk.wait(minutes(14))).toBeUndefined();
    expect(desk.wait(minutes(2))).toMatchObject({ kind: 'stuck' });
  });

  it('allows twenty minutes during an outage', () => {
    const desk = start('05-a-log-that-lies');
    desk.wait(10_000, { simulatedMs: 10_000 });
    desk.desk.session.advanceTo(minutes(30));
    expect(desk.wait(minutes(19))).toBeUndefined();
    expect(desk.state?.work).toMatchObject({ situation: 'outage', isWaiting: false });
    expect(desk.wait(minutes(2))).toMatchObject({ kind: 'stuck' });
  });

  it('does not count the time for which the trainee is idle or offline', () => {
    const desk = start();
    expect(desk.wait(minutes(60), { isActive: false })).toBeUndefined();
    desk.submit(REJECTED);
    desk.clock += minutes(4);
    expect(desk.wait(minutes(9))).toBeUndefined();
    expect(desk.wait(minutes(2))).toMatchObject({ kind: 'stuck' });
  });

  it('does not count the time for which the trainee waits for the simulation', () => {
    const desk = start();
    expect(desk.submit({ type: 'restartComputer', node: 'NODE2' }).ok).toBe(true);
    expect(desk.wait(minutes(30), { simulatedMs: 1000 })).toBeUndefined();
  });

  it('does not count the time for which the class is paused', () => {
    const desk = start();
    const pause = { n: 1, id: 'pause', to: 'all', at: null, given: 0, pace: 'paused' } as const;
    desk.desk.receiveCommands({ t: 'orders', after: 0, upTo: 1, orders: [pause] });
    expect(desk.wait(minutes(30))).toBeUndefined();
  });

  it('starts over with a restart', () => {
    const desk = start();
    expect(desk.wait(minutes(10))).toMatchObject({ kind: 'stuck' });
    desk.desk = new Desk(createSession(desk.desk.session), desk.desk.getRestartState(), () => {}, Date.now);
    desk.wait(20_000);
    expect(desk.struggle()).toBeUndefined();
  });

  it('starts over when a free restart discards much work', () => {
    const desk = start();
    repeat(desk, 11, REJECTED);
    desk.desk = new Desk(
      createSession(desk.desk.session),
      desk.desk.getRestartState('free'),
      () => {},
      Date.now,
    );
    desk.wait(20_000);
    expect(desk.state?.effort).toMatchObject({ activeMs: 0, actions: [] });
  });

  it('does not apply to a design challenge', () => {
    expect(start('55-design-small-office').wait(minutes(30))).toBeUndefined();
  });
});
