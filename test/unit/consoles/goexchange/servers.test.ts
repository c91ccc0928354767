import { expect, it } from 'vitest';
import { minutes } from '#kernel';
import { resolveTreeLocation } from '../../../../src/consoles/goexchange/console-tree.ts';
import { listManagedServers } from '../../../../src/consoles/goexchange/servers.ts';
import {
  createGoExchangeSession,
  jobSetupCommands,
  monthlyJob,
} from '../../../support/goexchange-session.ts';

const serversAfter = (...steps: Parameters<typeof createGoExchangeSession>) =>
  listManagedServers(createGoExchangeSession(...jobSetupCommands, ...steps).frame().world, 'NODE2');

it('lists each node by its computer name, with its status (X-2, GX-1, GX-10, GX-11, GX-12, GX-14)', () => {
  expect(serversAfter()).toMatchObject([
    { id: 'NODE1', state: 'ready' },
    { id: 'NODE2', state: 'noAgent' },
  ]);
  expect(serversAfter({ type: 'planMaintenanceJob', ...monthlyJob, beginsAt: '22:00' })[0]?.state).toBe(
    'planned',
  );
  expect(serversAfter({ type: 'runMaintenanceJob', ...monthlyJob })[0]?.state).toBe('running');
  expect(serversAfter({ type: 'installGoExchange', node: 'NODE2' })[1]?.state).toBe('demo');
});

it('shows no details for a node that is powered off or unreachable (GX-13)', () => {
  const off = serversAfter({ type: 'holdPowerButton', device: 'NODE1' }, minutes(1));
  const cut = serversAfter(
    { type: 'disconnectCable', port: 'NODE1/nic1' },
    { type: 'disconnectCable', port: 'NODE1/nic2' },
    minutes(1),
  );
  expect(resolveTreeLocation(serversAfter(), 'NODE1/jobs').view).toBe('jobs');
  for (const servers of [off, cut])
    expect(resolveTreeLocation(servers, 'NODE1/jobs')).toMatchObject({
      server: { state: 'unreachable' },
      view: undefined,
    });
});
