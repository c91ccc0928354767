import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { lostUserMs } from '#domain/selectors';
import { compareSolutionToAlternatives, findClosestMistake, runScript, type Session } from '#session';
import { gradeDiagnosis } from '../../src/domain/run/incident/diagnosis.ts';
import { startVariant } from '../support/level-variants.ts';

const LEVEL = '49-on-call-shift';

/** Plays the reference solution with each command replaced by the result of `change`, or left out for null. */
function play(variant: string, change: (command: Command) => Command | null = (same) => same): Session {
  const session = startVariant(LEVEL, 'cached-address', variant);
  const steps = session.level.reference.flatMap((step) => {
    const command = change(step.command);
    return command === null ? [] : { ...step, command };
  });
  runScript(session, steps, session.level.setup.deadlineMs + 1);
  return session;
}

describe('level 49', () => {
  it('awards gold for waiting out the TTL and ignoring the false alarm (I-15, F2-64)', () => {
    const session = play('alarm-and-old-server');
    expect(session.level.reference.map(({ command }) => command.type)).toEqual([
      'shutDownOldServer',
      'onlineGroup',
      'removePart',
      'installPart',
      'postStatusUpdate',
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(findClosestMistake(session)).toBeNull();
  });

  it('withholds gold if the virus scanner is only stopped (K-2)', () => {
    const session = play('scanner-and-signature', (command) =>
      command.type === 'controlVirusScanner' ? { ...command, action: 'stop' } : command,
    );
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'silver', unfixedCauses: ['scanner'] });
  });

  it('is not completed if a failover only hides the offloading problem until the next one (K-48)', () => {
    const session = play('offloading-and-object', (command) =>
      command.type === 'disableOffloading' ? null : command,
    );
    expect(session.report()).toMatchObject({ outcome: 'lost', unfixedCauses: ['offloading'] });
    expect(lostUserMs(session.frame().world)).toBeGreaterThan(
      lostUserMs(play('offloading-and-object').frame().world),
    );
  });

  it.each([
    ['foreign-record', 'EVS1 Network Name', 'dnsRecord', 'correct'],
    ['foreign-record', 'EVS1 Network Name', 'dnsRegistration', 'correct'],
    ['wrong-record', 'EVS1 Network Name', 'dnsRecord', 'correct'],
    ['wrong-record', 'EVS1 Network Name', 'dnsRegistration', 'partial'],
  ] as const)('grades a report for %s that names %s and %s as %s', (variant, component, cause, grade) => {
    const { world } = startVariant(LEVEL, variant, 'memory-and-dns').frame();
    const incident = world.goal.incident && { ...world.goal.incident, diagnosis: { component, cause } };
    if (incident === undefined) throw new Error('Level 49 has no incident.');
    expect(gradeDiagnosis({ ...world, goal: { ...world.goal, incident } })?.grade).toBe(grade);
  });

  it('lists a common mistake for each of the three incidents', () => {
    const comparison = compareSolutionToAlternatives(startVariant(LEVEL, 'foreign-record', 'memory-and-dns'));
    expect(comparison?.tempting.map(({ id }) => id)).toEqual([
      'requires-dns',
      'moves-without-restart',
      'restarts-node',
    ]);
  });
});
