import { describe, expect, it } from 'vitest';
import type { ClusterDescription } from '#levels';
import { createClusterLevel } from '#session';
import {
  getSetupWithSolutionHardware,
  hasPrivateNetwork,
} from '../../../src/app/play/briefing/target-setup.ts';
import { layOutTopology, TOPOLOGY_DIMENSIONS } from '../../../src/app/play/briefing/topology-layout.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

function levelOf(id: string) {
  const level = getBuiltInLevel(id);
  return level;
}

describe('target topology diagram', () => {
  it('includes the parts that the reference solution installs', () => {
    const { names, arrays } = layOutTopology(getSetupWithSolutionHardware(levelOf('09-from-the-catalogue')));
    expect(names).toMatchObject({ nodes: ['NODE1', 'NODE2'], servers: ['DC1'], arrays: ['ARRAY1'] });
    expect(arrays.map(({ disksMb }) => disksMb)).toEqual([[1_024, 102_400]]);
  });

  it.each(['16-pairs', '23-the-smallest-disk'])(
    'fits multiple storage arrays without overlap in %s',
    (id) => {
      const { arrays, width } = layOutTopology(getSetupWithSolutionHardware(levelOf(id)));
      expect(arrays).toHaveLength(2);
      for (const [index, { x }] of arrays.entries()) {
        expect(x).toBeGreaterThanOrEqual(
          index === 0 ? 0 : (arrays[index - 1]?.x ?? 0) + TOPOLOGY_DIMENSIONS.array.width,
        );
        expect(x + TOPOLOGY_DIMENSIONS.array.width).toBeLessThanOrEqual(width);
      }
    },
  );

  it('omits test servers that only draw power, and heartbeat switches', () => {
    const getNames = (id: string) => layOutTopology(getSetupWithSolutionHardware(levelOf(id))).names;
    expect(getNames('64-power-failure')).toMatchObject({ nodes: ['NODE1', 'NODE2'], arrays: ['ARRAY1'] });
    expect(getNames('67-unfinished-changes').switches).toEqual(['LAN-SW1']);
  });

  const hosts = (names: string) => [...names].map((name) => ({ name }));
  it.each<[string, boolean, Partial<ClusterDescription>]>([
    ['Z', false, {}],
    ['ZAM', true, {}],
    ['ZAM', false, { heartbeat: 'none', redundancy: { switches: 2 } }],
    ['ZAMBYCXD', true, { redundancy: { switches: 2 } }],
  ])('shows the described nodes %s in order (private network: %s)', (nodes, isPrivate, others) => {
    const level = createClusterLevel({ nodes: hosts(nodes), controllers: hosts('QP'), ...others }, 'own');
    const { names } = layOutTopology(getSetupWithSolutionHardware(level));
    expect(names).toMatchObject({ nodes: [...nodes], servers: ['Q', 'P'] });
    expect(hasPrivateNetwork(level, names.nodes)).toBe(isPrivate);
  });

  it('shows the private network that the reference solution connects', () => {
    expect(hasPrivateNetwork(levelOf('09-from-the-catalogue'), ['NODE1', 'NODE2'])).toBe(true);
  });

  it('shows the starting setup if the level has no parts shelf', () => {
    const level = levelOf('01-first-cluster');
    expect(getSetupWithSolutionHardware(level)).toBe(level.setup);
  });
});
