import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { playTimed } from '../../../support/timed-run.ts';

const level = getBuiltInLevel('28-the-red-light');
const { twists: _twists, ...healthy } = level;

const powerLoss = (node: string): Command => ({
  type: 'injectFault',
  fault: 'power',
  target: { kind: 'node', node },
});
const offline: Command = {
  type: 'offlineResource',
  resource: 'Exchange Information Store Instance - (EVS1)',
};

/** Returns each row's kind and cause, after checking that the rows add up. */
function listRows(session: Session): readonly string[] {
  const { causes, lostUserMs } = session.report();
  expect(causes.reduce((sum, { userMs }) => sum + userMs, 0)).toBe(lostUserMs);
  return causes.map(({ kind, cause }) => `${kind} ${cause.kind === 'fault' ? cause.fault : cause.kind}`);
}

describe('downtime by cause', () => {
  it('does not count an automatic failover as a repair while a technician is on site', () => {
    const session = createSession({ level: getBuiltInLevel('36-fifteen-minutes'), seed: 555 });
    session.submit({ type: 'callTechnician', fault: 'nic', target: { kind: 'port', port: 'NODE2/nic2' } });
    session.advanceTo(minutes(8));
    expect(listRows(session)).toEqual(['detection fault:first', 'failover fault:first']);
  });

  it('gives a second failure its own minutes, and the rest to the first cause', () => {
    const session = playTimed(
      healthy,
      1,
      [
        [1, offline],
        [5, powerLoss('NODE1')],
      ],
      20,
    );
    expect(listRows(session)).toEqual([
      'ownAction command',
      'detection power:2',
      'failover power:2',
      'ownAction command',
    ]);
  });

  it('gives no minutes to the failure of a passive node', () => {
    const session = playTimed(
      healthy,
      1,
      [
        [1, offline],
        [5, powerLoss('NODE2')],
      ],
      20,
    );
    expect(listRows(session)).toEqual(['ownAction command']);
  });

  it('blames the failure that prevents recovery from the first one', () => {
    const session = playTimed(
      healthy,
      1,
      [
        [1, powerLoss('NODE1')],
        [1.5, powerLoss('NODE2')],
      ],
      20,
    );
    expect(listRows(session)).toEqual(['detection power:1', 'failover power:1', 'diagnosis power:2']);
  });

  it('has no detection phase if no node is left to detect the failure', () => {
    const rows = listRows(playTimed(level, 90_210, [[1, powerLoss('NODE1')]], 20));
    expect(rows[0]).toBe('diagnosis power:1');
    expect(rows).not.toContain('detection power:1');
  });

  it('has no detection phase for an outage that began before the run', () => {
    expect(listRows(playTimed(getBuiltInLevel('31-half-the-house'), 777, [], 20))).toEqual([
      'diagnosis start',
    ]);
  });
});
