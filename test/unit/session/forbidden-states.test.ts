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

it('charges a migrated run for a forbidden state only if it is reached after the migration', () => {
  const migrate = (world: World) => {
    const { brokenConstraints: _, ...goal } = world.goal;
    return migrateWorld({ ...world, goal: { ...goal, unsafeActs: [] } }, 14) ?? expect.fail();
  };
  const run = (world: World, seq: number, command: Command) =>
    executeCommand(world, { seq, at: world.now, actor: 'script', command }).world;
  const broken = run(migrate(worldOf(startUpdate())), 3, resume);
  expect(listBroken(broken)).toEqual([[3, 'rollingUpdate']]);
  expect(listBroken(run(migrate(broken), 4, { type: 'pauseNode', node: 'NODE3' }))).toEqual([]);
});
