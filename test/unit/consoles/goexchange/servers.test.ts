import { expect, it } from 'vitest';
import { minutes } from '#kernel';
import { placeOf } from '../../../../src/consoles/goexchange/places.ts';
import { serversSeenFrom } from '../../../../src/consoles/goexchange/servers.ts';
import { monthly, oneLicence, withJob } from '../../../support/one-licence.ts';

const after = (...steps: Parameters<typeof oneLicence>) =>
  serversSeenFrom(oneLicence(...withJob, ...steps).frame().world, 'NODE2');

it('lists each node by its computer name, with its status (X-2, GX-1, GX-10, GX-11, GX-12, GX-14)', () => {
  expect(after()).toMatchObject([
    { id: 'NODE1', state: 'ready' },
    { id: 'NODE2', state: 'noAgent' },
  ]);
  expect(after({ type: 'planMaintenanceJob', ...monthly, beginsAt: '22:00' })[0]?.state).toBe('planned');
  expect(after({ type: 'runMaintenanceJob', ...monthly })[0]?.state).toBe('running');
  expect(after({ type: 'installGoExchange', node: 'NODE2' })[1]?.state).toBe('demo');
});

it('shows no details for a node that is powered off or unreachable (GX-13)', () => {
  const off = after({ type: 'holdPowerButton', device: 'NODE1' }, minutes(1));
  const cut = after(
    { type: 'disconnectCable', port: 'NODE1/nic1' },
    { type: 'disconnectCable', port: 'NODE1/nic2' },
    minutes(1),
  );
  expect(placeOf(after(), 'NODE1/jobs').view).toBe('jobs');
  for (const servers of [off, cut])
    expect(placeOf(servers, 'NODE1/jobs')).toMatchObject({
      server: { state: 'unreachable' },
      view: undefined,
    });
});
