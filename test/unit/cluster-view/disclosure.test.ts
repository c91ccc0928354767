import { describe, expect, it } from 'vitest';
import { exhibitDisclosure, fullDisclosure, getClusterSnapshot, getLevelDisclosure } from '#cluster-view';
import { buildRackViewModel } from '#rack/model';
import { createSession } from '#session';
import { getRackAnnotations } from '../../../src/app/play/cluster-view/rack-annotations.ts';
import { createPictureSession } from '../../../src/app/study/questions/picture-session.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const hidesInternals = (isExam: boolean) =>
  listBuiltInLevelIds()
    .filter((id) => !getLevelDisclosure(getBuiltInLevel(id), isExam).internals)
    .map((id) => Number.parseInt(id, 10));

describe('disclosure', () => {
  it('hides the internals in troubleshooting and on-call levels', () => {
    expect(hidesInternals(false)).toEqual([
      5, 6, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 40, 41, 43, 45, 47, 48, 49, 50, 62, 63, 64,
      65, 66, 67, 71, 72, 73, 75, 76,
    ]);
  });

  it('hides the internals of every level in an exam', () => {
    expect(hidesInternals(true)).toHaveLength(listBuiltInLevelIds().length);
  });

  it('hides the internals of a level that an earlier release stored in a save', () => {
    const { showsInternals: _, ...stored } = getBuiltInLevel('28-the-red-light');
    expect(getLevelDisclosure({ ...stored, monitoring: 'full' }, false).internals).toBe(false);
  });

  it('shows no states that the level has no console for', () => {
    expect(Object.values(getLevelDisclosure({ tools: ['event-viewer'] }, false))).not.toContain(true);
  });
});

describe('an exhibit', () => {
  const modelAfter = (...steps: Record<string, unknown>[]) => {
    const session = createPictureSession({ given: { nodes: ['A', 'B', 'C'], quorum: 'mns' }, steps });
    return getClusterSnapshot(session.frame().world, exhibitDisclosure).model;
  };

  it('shows the state of each server after the cluster has stopped', () => {
    const { nodes } = modelAfter(
      { shutdown: 'A' },
      { shutdown: 'B' },
      { wait: '3m' },
      { stopService: 'C' },
      { wait: '1m' },
    );
    expect(nodes.map(({ condition }) => condition)).toEqual([
      'off',
      'off',
      expect.stringMatching(/^service/),
    ]);
  });

  it('shows no heartbeats or votes', () => {
    const { networks, quorum } = modelAfter();
    expect(networks.map(({ heartbeats }) => heartbeats)).toEqual([[], []]);
    expect(quorum).toMatchObject({ kind: 'mns', sides: [] });
  });
});

describe('the rack', () => {
  const level = getBuiltInLevel('28-the-red-light');
  const session = createSession({ level, seed: 1 });
  const servers = (disclosure = fullDisclosure) => {
    const { world } = session.frame();
    const { devices } = buildRackViewModel(
      world,
      getRackAnnotations(world, getClusterSnapshot(world, disclosure).model),
    );
    return devices
      .filter(({ name }) => name.startsWith('NODE'))
      .map(({ name, status, groups }) => `${name} ${status} ${groups[0]?.name ?? ''}`.trim());
  };

  it('shows a running server whose Cluster service has stopped as down', () => {
    expect(servers(getLevelDisclosure(level, false))).toEqual(['NODE1 up EVS1', 'NODE2 down']);
  });

  it('shows only that the servers are on if the cluster is not monitored', () => {
    expect(servers(getLevelDisclosure({ ...level, monitoring: 'none' }, false))).toEqual([
      'NODE1 on',
      'NODE2 on',
    ]);
  });
});
