import { describe, expect, it } from 'vitest';
import { buildClusterLog, listWindowsEvents } from '#domain/selectors';
import { createSession, instantiateLevel } from '#session';
import { getBuiltInLevel } from './support.ts';

/** Returns the world at the start of the first run that draws the variant. */
function startVariant(levelId: string, variant: string) {
  const level = getBuiltInLevel(levelId);
  const seeds = Array.from({ length: 200 }, (_, index) => index + 1);
  const seed = seeds.find((one) => instantiateLevel(level, one).drawn?.includes(variant));
  if (seed === undefined) throw new Error(`No seed draws ${variant}.`);
  return createSession({ level, seed }).frame().world;
}

describe('the logs at the start of a case', () => {
  it.each([
    ['28-the-red-light', 'password', 'NODE2', 7038, 1326],
    ['28-the-red-light', 'service-right', 'NODE2', 7038, 1385],
    ['28-the-red-light', 'administrator', 'NODE2', 7000, 5],
    ['28-the-red-light', 'clock', 'NODE2', 1070, 1398],
    ['28-the-red-light', 'resolver', 'NODE2', 5719, 1311],
    ['29-after-the-alarm', 'array', 'NODE1', 1009, 5086],
    ['31-half-the-house', 'node1-path', 'NODE1', 11, 1167],
    ['31-half-the-house', 'log-drive', 'NODE2', 428, 112],
    ['31-half-the-house', 'dismounted', 'NODE2', 9539, undefined],
    ['32-every-second-click', 'both-stopped', 'WEB1', 6, undefined],
    ['47-failover-test', 'deleted', 'NODE1', 1207, 8240],
    ['47-failover-test', 'disabled', 'NODE2', 1207, 1331],
  ])('%s, variant %s: %s has event %i', (level, variant, node, eventId, status) => {
    const event = listWindowsEvents(startVariant(level, variant), node).findLast(
      (one) => one.eventId === eventId,
    );
    expect(event).toBeDefined();
    expect(event?.status).toBe(status);
  });

  it.each([
    ['31-half-the-house', 'disk-owners', 'resource.ownersChanged', { resource: 'Disk T:', nodes: 'NODE2' }],
    ['31-half-the-house', 'not-restarted', 'resource.restartActionChanged', { code: 0 }],
    ['33-all-lamps-green', 'clients-only', 'network.roleChanged', { network: 'Private', code: 2 }],
  ])('%s, variant %s: cluster.log records %s', (level, variant, type, params) => {
    const { lines } = buildClusterLog(startVariant(level, variant), 'NODE1');
    expect(lines.findLast((line) => line.type === type)?.params).toMatchObject(params);
  });
});
