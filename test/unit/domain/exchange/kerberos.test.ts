import { describe, expect, it } from 'vitest';
import { findComputerObject, findResourceByName } from '#domain/selectors';
import { clusterRun, typeLine } from '../../prompt/support.ts';

describe('a new Exchange Virtual Server (E-39c)', () => {
  it('enables Kerberos for its name, which gets a computer object', () => {
    const { world } = clusterRun();
    const name = findResourceByName(world, 'Name (EVS1)');
    expect(name?.parameters.requireKerberos).toBe(true);
    expect(findComputerObject(world, 'EVS1')).toEqual({ name: 'EVS1', resource: name?.id });
  });

  it('leaves other names unchanged, and fails over', () => {
    const run = clusterRun();
    expect(findResourceByName(run.world, 'Cluster Name')?.parameters.requireKerberos).toBe(false);
    expect(typeLine(run, 'cluster group EVS1 /move /wait').text).toMatch(/NODE2 +Online/);
  });
});
