import { expect, it } from 'vitest';
import { createSession, runScript } from '#session';
import { hasStateChanged } from '../../../src/session/state-change.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

it('detects changes to the NLB phase and host states, but not to NLB settings', () => {
  const level = getBuiltInLevel('20-glass-doors');
  const session = createSession({ level, seed: 1 });
  runScript(session, level.reference, level.horizonMs);
  const { world } = session.frame();
  const nlb = world.nlb ?? expect.unreachable();
  const differs = (change: Partial<typeof nlb>) =>
    hasStateChanged(world, { ...world, nlb: { ...nlb, ...change } });
  expect(differs({ phase: 'missing' })).toBe(true);
  expect(differs({ hosts: nlb.hosts.map((host) => ({ ...host, state: 'draining' })) })).toBe(true);
  expect(differs({ name: 'other.corp.example' })).toBe(false);
});
