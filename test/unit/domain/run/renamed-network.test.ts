import { expect, it } from 'vitest';
import { type FaultTarget, faultSpecs } from '#domain';
import { ms } from '#kernel';
import { createTemplateSession } from '../../../../src/app/sandbox/templates/template-level.ts';

const network = { kind: 'network', network: 'Private' } as const;

it.each<['cut' | 'gateway', FaultTarget]>([
  ['cut', { ...network, between: [['NODE1'], ['NODE2']] }],
  ['gateway', network],
])('a %s fault stays active after its network is renamed, until it is repaired', (fault, target) => {
  const session = createTemplateSession('active-passive');
  session.submit({ type: 'injectFault', fault, target }, 'instructor');
  expect(session.submit({ type: 'setNetworkProperties', network: 'Private', name: 'Heartbeat' }).ok).toBe(
    true,
  );
  session.advanceTo(ms(60_000));
  expect(faultSpecs[fault].healed(session.frame().world, 'Private')).toBe(false);
  expect(session.submit({ type: 'healFault', fault, target }, 'instructor').ok).toBe(true);
  expect(session.frame().world.surroundings).toMatchObject({ cuts: [], silentSubnets: [] });
});
