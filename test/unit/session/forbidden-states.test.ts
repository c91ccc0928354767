import { expect, it } from 'vitest';
import { type Command, migrateWorld, type World } from '#domain';
import { minutes } from '#kernel';
import type { Session } from '#session';
import { executeCommand } from '../../../src/domain/engine/engine.ts';
import { startVariant } from '../../support/level-variants.ts';

const worldOf = (session: Session): World => session.frame().world;
const listBroken = ({ goal }: World) => goal.unsafeActs.map(({ seq, constraint }) => [seq, constraint?.kind]);

function play(session: Session, ...commands: readonly Command[]): World {
  for (const command of commands) {
    expect(session.submit(command)).toMatchObject({ ok: true });
    session.advanceTo(minutes(worldOf(session).now / minutes(1) + 1));
  }
  return worldOf(session);
}

const startUpdate = () => {
  const session = startVariant('74-patch-script', 'never-resumes');
  play(session, { type: 'drainNode', node: 'NODE1' }, { type: 'installUpdate', node: 'NODE1' });
  return session;
};
const resume: Command = { type: 'resumeClusterNode', node: 'NODE1' };
const stopWitness: Command = { type: 'offlineResource', resource: 'Cluster Disk 1' };

it.each([
  ['rollingUpdate', resume],
  ['witnessFirst', stopWitness],
])('%s is also broken by a command that follows the update', (kind, command) => {
  expect(listBroken(play(startUpdate(), command))).toEqual([[3, kind]]);
});

it('does not blame the trainee for a state that an instructor brings about', () => {
  const session = startUpdate();
  const before = worldOf(session);
  const { world } = executeCommand(before, {
    seq: 3,
    at: before.now,
    actor: 'instructor',
    command: stopWitness,
  });
  const command: Command = { type: 'pauseNode', node: 'NODE3' };
  const next = executeCommand(world, { seq: 4, at: world.now, actor: 'script', command }).world;
  expect([next.goal.brokenConstraints, listBroken(next)]).toEqual([[2], []]);
});

it('judges a run from rules version 14 as it began', () => {
  const current = worldOf(startUpdate());
  const { beganUnder: _, ...goal } = current.goal;
  const migrated = migrateWorld({ ...current, goal, simVersion: 14 }, 14) ?? expect.fail();
  const { world } = executeCommand(migrated, { seq: 3, at: migrated.now, actor: 'script', command: resume });
  expect(listBroken(world)).toEqual([]);
});
