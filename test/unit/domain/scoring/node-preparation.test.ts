import { expect, it } from 'vitest';
import type { Predicate } from '#domain';
import { getConditionProgress } from '#domain/selectors';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const start = (id: string): Session => createSession({ level: getBuiltInLevel(id), seed: 1 });

function holds(session: Session, condition: Predicate): boolean {
  const { done, wanted } = getConditionProgress(session.frame().world, condition);
  return done === wanted;
}

it('accepts a private network only with a crossover cable', () => {
  const session = start('51-cable-the-cluster');
  const networks = { kind: 'nodeCabled', node: 'NODE1', cables: 'network' } as const;
  session.submit({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic2', to: 'LAN-SW1/9' });
  session.submit({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'NODE2/nic1' });
  expect(holds(session, networks)).toBe(false);
  session.submit({ type: 'disconnectCable', port: 'NODE1/nic1' });
  session.submit({ type: 'connectCable', cableKind: 'crossover', from: 'NODE1/nic1', to: 'NODE2/nic1' });
  expect(holds(session, networks)).toBe(true);
});

it('counts a server as running on one path only while it runs', () => {
  const session = start('52-prepare-the-nodes');
  for (const node of ['NODE1', 'NODE2']) session.submit({ type: 'disconnectCable', port: `${node}/psu1` });
  expect(holds(session, { kind: 'runsOnOnePath', node: 'NODE1', cables: 'power' })).toBe(true);
  expect(holds(session, { kind: 'runsOnOnePath', node: 'NODE2', cables: 'power' })).toBe(false);
});

it('accepts preferred owners as well as anti-affinity for a failover to the passive node', () => {
  const session = start('07-three-and-one');
  const passive = { kind: 'failoverToPassive', groups: ['EVS1', 'EVS2', 'EVS3'] } as const;
  for (const number of [1, 2, 3]) {
    expect(holds(session, passive)).toBe(false);
    session.submit({
      type: 'setGroupProperties',
      group: `EVS${number}`,
      preferredOwners: [`NODE${number}`, 'NODE4'],
    });
  }
  expect(holds(session, passive)).toBe(true);
});
