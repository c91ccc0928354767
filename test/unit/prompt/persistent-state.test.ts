import { describe, expect, test } from 'vitest';
import type { World } from '#domain';
import { findGroupByName, findResourceByName } from '#domain/selectors';
import { minutes } from '#kernel';
import { clusterRun, typeLine } from './support.ts';

const smtp = 'SMTP Virtual Server Instance - (EVS1)';
const resourcePersistentState = (world: World) => findResourceByName(world, smtp)?.wantOnline;
const listed = /PersistentState +(\d)/;

describe('PersistentState at the prompt (G-11, R-45)', () => {
  test('can be true, false or unset for a resource', () => {
    const run = clusterRun();
    const shown = () => listed.exec(typeLine(run, `cluster res "${smtp}" /prop PersistentState`).text)?.[1];
    expect([resourcePersistentState(run.world), shown()]).toEqual([true, '1']);
    expect(typeLine(run, `cluster res "${smtp}" /prop PersistentState=0`).exitCode).toBe(0);
    expect([resourcePersistentState(run.world), shown()]).toEqual([false, '0']);
    expect(typeLine(run, `cluster res "${smtp}" /prop PersistentState=usedefault`).exitCode).toBe(0);
    expect([resourcePersistentState(run.world), shown()]).toEqual([null, '0']);
    expect(typeLine(run, 'cluster group EVS1 /prop PersistentState=1').exitCode).toBe(0);
    expect([resourcePersistentState(run.world), shown()]).toEqual([null, '1']);
  });

  test("is derived from a group's resources if it is unset for the group", () => {
    const run = clusterRun();
    const shown = () => listed.exec(typeLine(run, 'cluster group EVS1 /prop').text)?.[1];
    expect(findGroupByName(run.world, 'EVS1')?.persistentState).toBeUndefined();
    expect(shown()).toBe('1');
    typeLine(run, 'cluster group EVS1 /prop PersistentState=0');
    expect(shown()).toBe('0');
    typeLine(run, 'cluster group EVS1 /prop PersistentState=-1');
    expect(shown()).toBe('1');
    typeLine(run, 'cluster group EVS1 /offline');
    expect(findGroupByName(run.world, 'EVS1')?.persistentState).toBeNull();
    expect(shown()).toBe('0');
  });

  test('is overwritten by /online and /offline', () => {
    const run = clusterRun();
    typeLine(run, 'cluster group EVS1 /prop PersistentState=1');
    typeLine(run, 'cluster group EVS1 /offline');
    run.wait(minutes(3));
    expect(findGroupByName(run.world, 'EVS1')?.persistentState).toBe(false);
    typeLine(run, 'cluster group EVS1 /online');
    expect(findGroupByName(run.world, 'EVS1')?.persistentState).toBe(true);
  });

  test('can be set with other properties, but not with /create', () => {
    const run = clusterRun();
    expect(typeLine(run, 'cluster group EVS1 /prop PersistentState=0 FailoverThreshold=4').commands).toEqual([
      { type: 'setGroupProperties', group: 'EVS1', persistentState: false, failoverThreshold: 4 },
    ]);
    expect(
      typeLine(run, 'cluster res X /create /group:EVS1 /type:"File Share" /prop PersistentState=1').exitCode,
    ).toBe(87);
  });
});
