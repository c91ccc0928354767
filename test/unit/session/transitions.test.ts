import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { chartStatePath } from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, instantiateLevel, listTransitions, runScript, type Session } from '#session';
import { createFrozenSession } from '../../../src/app/game/frozen-session.ts';
import { getFirstLevel } from '../../levels/support.ts';

const level = getFirstLevel();
const plug: Command = { type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out2' };
const press: Command = { type: 'pressPowerButton', device: 'NODE1' };

function playSolution(onFrame?: (session: Session) => void): Session {
  const session = createSession({ level, seed: 3 });
  session.subscribe(() => onFrame?.(session));
  runScript(session, instantiateLevel(level, 3).reference, level.setup.deadlineMs + 1);
  return session;
}

describe('listTransitions', () => {
  it('ends in the current state of every statechart, and does not change the run', () => {
    const traced = playSolution((session) => {
      const { world } = session.frame();
      const latest = new Map(listTransitions(session).map(({ chart, to }) => [chart, to]));
      const stale = [...latest].filter(([chart, to]) => chartStatePath(world, chart) !== to);
      expect(stale).toEqual([]);
    });
    const control = playSolution();
    expect(traced.hash()).toBe(control.hash());
    expect(listTransitions(traced)).toEqual(listTransitions(control));
    expect(listTransitions(traced)).toBe(listTransitions(traced));
  });

  it('records the trigger and the root cause, and discards transitions that were undone', () => {
    const session = createSession({ level, seed: 3 });
    session.submit(plug);
    session.advanceTo(ms(1000));
    const before = listTransitions(session);
    session.submit(press);
    session.advanceTo(ms(600_000));
    const cause = { kind: 'command', seq: 2 };
    expect(listTransitions(session).filter(({ chart }) => chart.startsWith('computer:'))).toMatchObject([
      { at: 1000, from: 'off', to: 'starting', event: 'POWER_ON', cause },
      { from: 'starting', to: 'running', event: 'xstate.after.bootMs.computer.starting', cause },
    ]);
    expect(listTransitions(session).some(({ chart }) => chart.startsWith('device:'))).toBe(true);
    session.takeBack(2);
    session.advanceTo(ms(700_000));
    expect(listTransitions(session)).toEqual(before);
  });

  it('follows a frozen session backward and forward', () => {
    const run = playSolution();
    const all = listTransitions(run);
    const frozen = createFrozenSession(run, run.worldAt(ms(0)));
    for (const fraction of [0.5, 0.2, 0.99, 0.7]) {
      const time = ms(all[Math.floor(all.length * fraction)]?.at ?? 0);
      frozen.show(run.worldAt(time));
      expect(listTransitions(frozen.session)).toEqual(all.filter(({ at }) => at <= time));
    }
  });
});
