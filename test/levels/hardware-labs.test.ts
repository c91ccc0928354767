import { expect, it } from 'vitest';
import type { Command, CommandType } from '#domain';
import { minutes, ms } from '#kernel';
import { createSession, instantiateLevel, runScript, type Session } from '#session';
import { getBuiltInLevel } from './support.ts';

const LABS = [
  '61-replace-a-drive',
  '62-degraded-array',
  '63-dead-storage-path',
  '64-power-failure',
  '65-tripped-breaker',
];
const rackCommands: readonly CommandType[] = [
  'removePart',
  'installPart',
  'connectCable',
  'disconnectCable',
  'pressPowerButton',
  'resetBreaker',
];

function start(id: string, ...variants: readonly string[]): Session {
  const level = getBuiltInLevel(id);
  let seed = 1;
  while (!variants.every((variant) => instantiateLevel(level, seed).drawn?.includes(variant))) seed += 1;
  return createSession({ level, seed });
}

function submitAt(session: Session, minute: number, ...commands: readonly Command[]): void {
  session.advanceTo(ms(minutes(minute)));
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
}

const press = (device: string): Command => ({ type: 'pressPowerButton', device });

it.each(LABS)('has at least half of its solution in the rack on every seed of %s', (id) => {
  for (let seed = 1; seed <= 50; seed++) {
    const { reference } = instantiateLevel(getBuiltInLevel(id), seed);
    const inRack = reference.filter(({ command }) => rackCommands.includes(command.type));
    expect(inRack.length * 2).toBeGreaterThanOrEqual(reference.length);
  }
});

it('blames an empty battery on the power failure, and not on the last device that was shut down', () => {
  const session = start('64-power-failure', 'whole-rack', 'passive-node');
  submitAt(session, 10, press('TEST1'));
  submitAt(session, 39);
  expect(Object.values(session.frame().world.ledger.open)).toMatchObject([
    { kind: 'diagnosis', cause: { kind: 'fault', fault: 'fault:blackout' } },
  ]);
});

it('counts tripping a breaker as unsafe, but not an overload that is removed in time', () => {
  const listRules = (...afterward: readonly Command[]) => {
    const session = start('65-tripped-breaker', 'new-array');
    submitAt(session, 1, { type: 'resetBreaker', device: 'PDU-A' }, press('NODE1'), press('NODE2'));
    submitAt(session, 1.5, ...afterward);
    runScript(session, [], session.level.setup.deadlineMs + 1);
    return session.report().assessment?.unsafeActs.map(({ rule }) => rule);
  };
  expect(listRules()).toEqual(['trippedBreaker']);
  expect(listRules(press('ARRAY2'))).toEqual([]);
});
