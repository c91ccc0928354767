import { describe, expect, it } from 'vitest';
import type { Command, ComputerNode, Disk, Nic, World } from '#domain';
import {
  type AnalysisCode,
  type AnalysisRequest,
  type AnalysisTask,
  analyzeConfiguration,
  defaultQuorumDisk,
  detectNetworks,
  hasAnalysisErrors,
  suitableQuorumDisks,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function room(extra: readonly Command[] = []): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  for (const command of extra) run.do(command);
  return run;
}

const ready = room().world;

const create: AnalysisRequest = {
  kind: 'create',
  nodes: ['NODE1'],
  cluster: 'MAILCLUS',
  domain: 'corp.example',
  quorumDisk: '',
};

const flatten = (tasks: readonly AnalysisTask[]): readonly AnalysisTask[] =>
  tasks.flatMap((task) => [task, ...flatten(task.children)]);

const analyze = (world: World, fields: Partial<AnalysisRequest> = {}) =>
  analyzeConfiguration(world, { ...create, ...fields });

/** Returns the codes of the findings with this status, excluding headings. */
function findingCodes(
  world: World,
  status: 'warning' | 'error',
  fields: Partial<AnalysisRequest> = {},
): AnalysisCode[] {
  const tasks = flatten(analyze(world, fields)).filter((task) => task.children.length === 0);
  return [...new Set(tasks.filter((task) => task.status === status).map((task) => task.code))];
}

type Changes = {
  nic?: [string, Partial<Nic>];
  node?: [string, Partial<ComputerNode>];
  disk?: [string, Partial<Disk>];
};

function change(world: World, changes: Changes): World {
  let { entities } = world;
  for (const kind of ['nic', 'node', 'disk'] as const) {
    const [id, fields] = changes[kind] ?? [null, {}];
    if (id === null) continue;
    const table = entities[kind] as Record<string, object>;
    entities = { ...entities, [kind]: { ...table, [id]: { ...table[id], ...fields } } };
  }
  return { ...world, entities };
}

describe('configuration analysis for a new cluster', () => {
  it('warns only about disks visible to both servers when the setup is correct (L-56)', () => {
    expect(findingCodes(ready, 'error')).toEqual([]);
    expect(findingCodes(ready, 'warning')).toEqual(['disk.exposed']);
    expect(hasAnalysisErrors(analyze(ready))).toBe(false);
    const ids = flatten(analyze(ready)).map((task) => task.id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('warns if the private connection precedes the public one in the binding order (W-37, unlike W-38)', () => {
    const run = room([{ type: 'setBindingOrder', node: 'NODE1', adapters: ['nic2', 'nic1'] }]);
    const task = flatten(analyze(run.world)).find(({ code }) => code === 'adapters.bindingOrder');
    expect(task).toMatchObject({
      status: 'warning',
      params: { node: 'NODE1', connection: 'Private', public: 'Public' },
    });
    expect(findingCodes(run.world, 'error')).toEqual([]);
    expect(findingCodes(run.world, 'warning', { nodes: ['NODE2'] })).not.toContain('adapters.bindingOrder');
    // Private networks have priority for internal traffic (W-38), but that is a separate cluster setting.
    buildCluster(run);
    run.do({ type: 'setNetworkPriority', networks: ['Private', 'Public'] });
    run.do({ type: 'setBindingOrder', node: 'NODE1', adapters: ['nic1', 'nic2'] });
    const names = run.world.cluster?.networkPriority.map((id) => run.world.entities.network[id]?.name);
    expect(names).toEqual(['Private', 'Public']);
    expect(findingCodes(run.world, 'warning')).not.toContain('adapters.bindingOrder');
  });

  it('ignores a connection that has no address when checking the binding order', () => {
    const run = room([{ type: 'setBindingOrder', node: 'NODE1', adapters: ['nic2', 'nic1'] }]);
    const world = change(run.world, { nic: ['nic:NODE1/nic2', { address: '', mask: '' }] });
    expect(findingCodes(world, 'warning')).not.toContain('adapters.bindingOrder');
  });

  it('does not warn about shared disks when the other server is off', () => {
    const run = room([{ type: 'shutDownComputer', node: 'NODE2' }]);
    run.wait(minutes(2));
    expect(findingCodes(run.world, 'warning')).toEqual(['connection.noLink']); // the other end of the crossover cable is off
    expect(flatten(analyze(run.world)).map((task) => task.code)).toContain('disk.fits');
  });

  it('counts networks only for the computers being analyzed', () => {
    const counts = flatten(analyze(ready)).filter(({ code }) => code === 'networks.enough');
    expect(counts.map(({ params }) => params)).toEqual([{ node: 'NODE1', count: 2 }]);
  });

  it.each<[string, Changes, AnalysisCode]>([
    ['Standard Edition', { node: ['node:NODE1', { edition: 'standard' }] }, 'edition.cannotCluster'],
    ['a different domain', { node: ['node:NODE1', { domain: 'other.example' }] }, 'domain.differs'],
    ['a workgroup computer', { node: ['node:NODE1', { domain: null }] }, 'domain.differs'],
    ['an existing cluster member', { node: ['node:NODE1', { clusterMember: true }] }, 'membership.already'],
    ['a missing DNS server', { nic: ['nic:NODE1/nic1', { dns: [] }] }, 'directory.noDns'],
    [
      'an address in the wrong subnet',
      { nic: ['nic:NODE1/nic1', { address: '10.9.0.1' }] },
      'directory.unreachable',
    ],
  ])('reports a blocking error for %s (L-1, L-46)', (_what, changes, code) => {
    const world = change(ready, changes);
    expect(findingCodes(world, 'error')).toContain(code);
    expect(hasAnalysisErrors(analyze(world))).toBe(true);
  });

  it.each<[string, Changes, AnalysisCode]>([
    [
      'a gateway on the private connection',
      { nic: ['nic:NODE1/nic2', { gateway: '10.10.10.1' }] },
      'private.gateway',
    ],
    ['DNS on the private connection', { nic: ['nic:NODE1/nic2', { dns: ['10.1.0.10'] }] }, 'private.dns'],
    [
      'DNS registration of the private connection',
      { nic: ['nic:NODE1/nic2', { registerInDns: true }] },
      'private.registersInDns',
    ],
    ['NetBIOS on the private connection', { nic: ['nic:NODE1/nic2', { netbios: true }] }, 'private.netbios'],
    ['a missing public gateway', { nic: ['nic:NODE1/nic1', { gateway: '' }] }, 'public.noGateway'],
    ['a missing static address', { nic: ['nic:NODE1/nic2', { address: '', mask: '' }] }, 'address.notStatic'],
    ['a single network', { nic: ['nic:NODE1/nic2', { address: '', mask: '' }] }, 'networks.single'],
    [
      'two adapters in the same subnet',
      { nic: ['nic:NODE1/nic2', { address: '10.1.0.99', mask: '255.255.0.0' }] },
      'adapters.sameSubnet',
    ],
    [
      'FAT32',
      { disk: ['disk:2', { volume: { fileSystem: 'FAT32', label: '', letter: 'S' } }] },
      'disk.notNtfs',
    ],
    ['an unformatted disk', { disk: ['disk:2', { volume: null }] }, 'disk.notFormatted'],
    ['an uninitialized disk', { disk: ['disk:2', { initialised: false }] }, 'disk.notInitialised'],
  ])('warns about %s (W-29, W-30, W-31, W-32, W-33, W-41, L-32, L-51)', (_what, changes, code) => {
    const world = change(ready, changes);
    expect(findingCodes(world, 'warning')).toContain(code);
    expect(findingCodes(world, 'error')).toEqual([]);
  });

  it("accepts 127.0.0.1 as the private connection's DNS server (W-31)", () => {
    expect(
      findingCodes(change(ready, { nic: ['nic:NODE1/nic2', { dns: ['127.0.0.1'] }] }), 'warning'),
    ).not.toContain('private.dns');
  });

  it('detects a heartbeat adapter that is connected to the public switch (W-42)', () => {
    const { world } = room([
      { type: 'disconnectCable', port: 'NODE1/nic2' },
      { type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic2', to: 'LAN-SW1/7' },
    ]);
    expect(findingCodes(world, 'warning')).toContain('networks.notIndependent');
  });

  it('detects IP address conflicts (L-54)', () => {
    const world = change(ready, { nic: ['nic:NODE2/nic1', { address: '10.1.0.11' }] });
    expect(findingCodes(world, 'error', { nodes: ['NODE2'] })).toContain('address.conflict');
  });

  it('reports a local quorum as a warning and an unsuitable quorum disk as an error (Q-7)', () => {
    const disconnected = room([{ type: 'disconnectCable', port: 'NODE1/hba1' }]).world;
    expect(findingCodes(disconnected, 'warning')).toEqual(
      expect.arrayContaining(['storage.noneFound', 'quorum.noSharedDisk']),
    );
    expect(findingCodes(disconnected, 'error')).toEqual([]);
    expect(findingCodes(ready, 'error', { quorumDisk: 'X' })).toEqual(['quorum.unsuitable']);
    expect(findingCodes(ready, 'error', { quorumDisk: 's:' })).toEqual([]);
  });

  it('skips further checks for an unreachable computer', () => {
    const off = room([{ type: 'holdPowerButton', device: 'NODE1' }]).world;
    expect(findingCodes(off, 'error')).toEqual(['computer.notRunning']);
    expect(analyze(off)).toHaveLength(2);
    expect(findingCodes(ready, 'error', { nodes: ['NODE9'] })).toEqual(['computer.notFound']);
  });

  it('rejects a cluster name that is already in use (L-54)', () => {
    expect(findingCodes(ready, 'error', { cluster: 'node2' })).toEqual(['cluster.nameIsComputer']);
  });
});

describe('the proposed cluster configuration', () => {
  it('uses the smallest NTFS disk larger than 50 MB as the quorum (Q-7)', () => {
    expect(defaultQuorumDisk(ready, ['NODE1', 'NODE2'])?.id).toBe('disk:1');
    const tiny = change(ready, { disk: ['disk:1', { sizeMb: 50 }] });
    expect(suitableQuorumDisks(tiny, ['NODE1']).map((disk) => disk.number)).toEqual([1, 2]);
    expect(defaultQuorumDisk(tiny, ['NODE1'])?.id).toBe('disk:2');
    const tooSmall = change(ready, { disk: ['disk:1', { sizeMb: 49 }] });
    expect(suitableQuorumDisks(tooSmall, ['NODE1']).map((disk) => disk.number)).toEqual([2]);
    const disconnected = room([{ type: 'disconnectCable', port: 'NODE2/hba1' }]).world;
    expect(suitableQuorumDisks(disconnected, ['NODE1', 'NODE2'])).toEqual([]);
    expect(defaultQuorumDisk(disconnected, ['NODE2'])).toBeNull();
  });

  it('names each subnet after its first connection (W-3, W-44)', () => {
    expect(detectNetworks(ready, ['NODE1', 'NODE2'])).toEqual([
      { name: 'Public', subnet: '10.1.0.0', mask: '255.255.0.0', role: 'all' },
      { name: 'Private', subnet: '10.10.10.0', mask: '255.255.255.0', role: 'all' },
    ]);
    const stray = change(ready, { nic: ['nic:NODE2/nic2', { address: '172.16.0.2' }] });
    expect(detectNetworks(stray, ['NODE1', 'NODE2']).map((network) => network.name)).toEqual([
      'Public',
      'Private',
      'Private (1)',
    ]);
  });
});

describe('configuration analysis for a new node', () => {
  const run = room();
  buildCluster(run);
  run.do({ type: 'stopClusterService', node: 'NODE2' });
  run.wait(minutes(2));
  run.do({ type: 'evictNode', node: 'NODE2' });
  run.wait(minutes(2));
  const clustered = run.world;
  const add = { kind: 'add', nodes: ['NODE2'] } as const;

  it('accepts a healthy computer', () => {
    expect(findingCodes(clustered, 'error', add)).toEqual([]);
    expect(findingCodes(clustered, 'warning', add)).toEqual([]);
  });

  it('rejects an existing member or an unknown cluster', () => {
    expect(findingCodes(clustered, 'error', { ...add, nodes: ['NODE1'] })).toContain('membership.already');
    expect(findingCodes(clustered, 'error', { ...add, cluster: 'OTHER' })).toContain('cluster.notFound');
    expect(findingCodes(clustered, 'error')).toContain('cluster.nameInUse');
  });

  it('rejects a Windows edition that differs from that of the other nodes (L-45)', () => {
    const mixed = change(clustered, { node: ['node:NODE2', { edition: 'datacenter' }] });
    expect(findingCodes(mixed, 'error', add)).toEqual(['edition.differs']);
  });

  it('requires access to the quorum disk (Q-2, L-55)', () => {
    run.do({ type: 'disconnectCable', port: 'NODE2/hba1' });
    expect(findingCodes(run.world, 'error', add)).toEqual(['quorum.notVisible']);
    expect(findingCodes(run.world, 'warning', add)).toContain('disk.notVisible');
    run.do({ type: 'connectCable', cableKind: 'fc', from: 'NODE2/hba1', to: 'ARRAY1/b0' });
  });

  it('checks connectivity on every cluster network', () => {
    run.do({ type: 'disconnectCable', port: 'NODE2/nic2' });
    expect(findingCodes(run.world, 'warning', add)).toEqual(
      expect.arrayContaining(['connection.noLink', 'network.notHeard']),
    );
    run.do({ type: 'disconnectCable', port: 'NODE2/nic1' });
    expect(findingCodes(run.world, 'error', add)).toEqual(
      expect.arrayContaining(['computer.unreachable', 'directory.unreachable']),
    );
  });
});
