import { describe, expect, test } from 'vitest';
import type { World } from '#domain';
import { findResourceByName } from '#domain/selectors';
import { minutes } from '#kernel';
import { clusterRun, typeLine } from './support.ts';

const disk = 'Disk S:';
const mode = (world: World) => findResourceByName(world, disk)?.maintenance;

describe('disk maintenance mode in cluster.exe (C-4)', () => {
  test('can be enabled, disabled and queried', () => {
    const run = clusterRun();
    const shown = () => typeLine(run, `cluster res "${disk}" /maint`).text;
    expect([mode(run.world), shown()]).toEqual([
      undefined,
      `Maintenance mode is off for resource '${disk}'.`,
    ]);
    const on = typeLine(run, 'cluster res "disk s:" /maintenancemode:ON');
    expect(on.commands).toEqual([{ type: 'setResourceProperties', resource: disk, maintenance: true }]);
    expect([on.exitCode, mode(run.world)]).toEqual([0, true]);
    expect(shown()).toBe(`Maintenance mode is on for resource '${disk}'.`);
    expect(typeLine(run, `cluster res "${disk}" /maint:off`).exitCode).toBe(0);
    expect(mode(run.world)).toBe(false);
  });

  test('ends when the disk goes offline', () => {
    const run = clusterRun();
    typeLine(run, `cluster res "${disk}" /maint:on`);
    typeLine(run, 'cluster group EVS1 /offline');
    run.wait(minutes(5));
    expect(mode(run.world)).toBe(false);
    expect(typeLine(run, `cluster res "${disk}" /maint:on`).exitCode).toBe(50);
    typeLine(run, 'cluster group EVS1 /online');
    run.wait(minutes(5));
    expect(mode(run.world)).toBe(false);
  });

  test.each([
    [`cluster res "${disk}" /maint:maybe`, 87],
    ['cluster res "IP (EVS1)" /maint', 1],
    ['cluster res "IP (EVS1)" /maint:off', 1],
    ['cluster res Nobody /maint:on', 5007],
  ])('%s → %i', (line, code) => {
    expect(typeLine(clusterRun(), line).exitCode).toBe(code);
  });
});
