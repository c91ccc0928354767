import { expect, it } from 'vitest';
import { createSession, runScript } from '#session';
import { listUnrepairedFaultEvents } from '../../../src/app/play/debrief/unrepaired-faults.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

function playToEnd(id: string) {
  const level = getBuiltInLevel(id);
  const session = createSession({ level, seed: 7 });
  runScript(session, level.reference, level.horizonMs);
  return session.frame().world;
}

it('lists a server that is still hung when the level is complete, but no repaired faults', () => {
  const loadBalanced = playToEnd('20-glass-doors');
  expect(loadBalanced.goal.outcome).toBe('won');
  expect(listUnrepairedFaultEvents(loadBalanced).map(({ data }) => data)).toEqual([
    { fault: 'fault:door-jams', faultKind: 'hang', hit: 'WEB1' },
  ]);
  const first = playToEnd('01-first-cluster');
  expect(first.goal.outcome).toBe('won');
  expect(listUnrepairedFaultEvents(first)).toEqual([]);
});

it('lists no faults while the run is in progress', () => {
  const level = getBuiltInLevel('20-glass-doors');
  expect(listUnrepairedFaultEvents(createSession({ level, seed: 7 }).frame().world)).toEqual([]);
});
