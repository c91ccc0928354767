import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { isActive, rows } from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, type Session } from '#session';
import { nextStep } from '../../../src/app/coach/next-step.ts';
import { levelCalled, levelOne } from '../../levels/support.ts';

const zero = levelCalled('00-first-five-minutes');
const seconds = (count: number) => ms(count * 1000);
const given = (session: Session): Command | string => {
  const step = nextStep(session);
  return step.kind === 'give' ? step.command : step.kind;
};

/** Submits each suggested command, and advances time when there is none. */
function follow(
  session: Session,
  untilMs: number,
  change: (command: Command) => Command = (command) => command,
): readonly string[] {
  const said: string[] = [];
  while (session.frame().world.now < untilMs) {
    const step = nextStep(session);
    if (step.kind === 'ended') break;
    if (step.kind === 'give') {
      said.push(step.command.type);
      expect(session.submit(change(step.command))).toMatchObject({ ok: true });
    } else session.advanceTo(ms(session.frame().world.now + 5000));
  }
  return said;
}

describe("the coach's next step", () => {
  it('completes level 00 with gold', () => {
    const session = createSession({ level: zero, seed: 4 });
    expect(follow(session, zero.setup.deadlineMs)).toEqual(['connectCable', 'pressPowerButton']);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(given(session)).toBe('ended');
  });

  it('completes level 01 with gold', { timeout: 60_000 }, () => {
    const level = levelOne();
    const session = createSession({ level, seed: 4 });
    follow(session, level.setup.deadlineMs);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('identifies the public network by address when connections are not renamed', {
    timeout: 60_000,
  }, () => {
    const level = levelOne();
    const session = createSession({ level, seed: 4 });
    const asInTheDialog = (command: Command): Command =>
      command.type === 'configureConnection'
        ? { ...command, name: `Connection ${command.adapter}` }
        : command;
    const said = follow(session, level.setup.deadlineMs, asInTheDialog);
    expect(said.filter((type) => type === 'createResource')).toHaveLength(4);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('starts the second server only after the cluster exists', () => {
    const level = levelOne();
    const session = createSession({ level, seed: 4 });
    const said = follow(session, 10 * 60_000);
    expect(said.indexOf('createCluster')).toBeGreaterThan(said.indexOf('pressPowerButton'));
    expect(said.indexOf('createCluster')).toBeLessThan(said.lastIndexOf('pressPowerButton'));
  });

  it('accepts steps completed in a different order or on a different port', () => {
    const session = createSession({ level: zero, seed: 4 });
    session.submit({ type: 'pressPowerButton', device: 'NODE2' });
    expect(given(session)).toMatchObject({ type: 'connectCable' });
    session.submit({ type: 'connectCable', cableKind: 'lan', from: 'LAN-SW1/9', to: 'NODE2/nic1' });
    expect(given(session)).toBe('wait');
    session.advanceTo(seconds(20));
    const isUp = () =>
      rows(session.frame().world, 'node').every(({ id }) => isActive(session.frame().world, id));
    while (!isUp()) {
      expect(nextStep(session)).toEqual({ kind: 'wait', isBusy: true });
      session.advanceTo(ms(session.frame().world.now + 1000));
    }
  });

  it("suggests a free port when the solution's port is in use", () => {
    const session = createSession({ level: zero, seed: 4 });
    session.submit({ type: 'connectCable', cableKind: 'lan', from: 'DC1/nic2', to: 'LAN-SW1/3' });
    expect(given(session)).toMatchObject({ from: 'NODE2/nic1', to: 'LAN-SW1/4' });
  });
});
