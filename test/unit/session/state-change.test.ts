import { expect, it } from 'vitest';
import { NLB_CHART_ID, nlbHostChartId } from '#domain/selectors';
import { createSession, runScript } from '#session';
import { hasStateChanged } from '../../../src/session/pace/state-change.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

it('detects changes to the NLB phase and host states, but not to NLB settings', () => {
  const level = getBuiltInLevel('20-glass-doors');
  const session = createSession({ level, seed: 1 });
  runScript(session, level.reference, level.horizonMs);
  const { world } = session.frame();
  const nlb = world.nlb ?? expect.unreachable();
  expect(hasStateChanged(world, { ...world, nlb: { ...nlb, name: 'other.corp.example' } })).toBe(false);
  const differsIn = (chart: string, value: string) => {
    const changed = { ...(world.charts[chart] ?? expect.unreachable()), value };
    return hasStateChanged(world, { ...world, charts: { ...world.charts, [chart]: changed } });
  };
  expect(differsIn(NLB_CHART_ID, 'missing')).toBe(true);
  expect(differsIn(nlbHostChartId(nlb.hosts[0]?.node ?? 'node:'), 'draining')).toBe(true);
});
