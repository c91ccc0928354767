import type { ComputerNode, Disk, World } from '#domain';
import {
  findDiskResource,
  findResourceByName,
  getDynamicQuorum,
  listClusterNodes,
  resourceState,
  sameName,
  suitableQuorumDisks,
  volumeAccessPath,
  WITNESS_SHARE_NAME,
} from '#domain/selectors';
import { listShares, type Share } from '../../files/shares.ts';
import { BYTES_PER_MIB } from '../../files/simulated-file.ts';
import { renderOutput } from '../../render.ts';
import type { Change, CmdletCall, CmdletSpec, ParameterSpec } from '../cmdlet-spec.ts';
import { createError, ScriptError } from '../messages.ts';
import {
  clusterParameter,
  computerParameter,
  createOutput,
  readComputers,
  selectByName,
} from '../targets.ts';
import { toText } from '../values/convert.ts';
import { createObject, isKind, type PsObject } from '../values/values.ts';

export const sessionParameter: ParameterSpec = {
  ...computerParameter,
  name: 'CimSession',
  aliases: ['Session'],
};
const shareName: ParameterSpec = { name: 'Name', type: 'list', isPositional: true };

/** Lists the disks that every node can use and that are not yet resources, with the names that they would get. */
export function listAvailableDisks(world: World): readonly { readonly disk: Disk; readonly name: string }[] {
  const nodes = listClusterNodes(world).map(({ name }) => name);
  const disks = suitableQuorumDisks(world, nodes).filter(
    ({ id }) => findDiskResource(world, id) === undefined,
  );
  const names = Object.keys(world.entities.disk)
    .map((_, index) => `Cluster Disk ${index + 1}`)
    .filter((name) => findResourceByName(world, name) === undefined);
  return disks.map((disk, index) => ({ disk, name: names[index] ?? '' }));
}

export function addToAvailableStorage(world: World, disks: ReturnType<typeof listAvailableDisks>): Change {
  const common = { description: '', separateMonitor: false, possibleOwners: [], dependsOn: [] };
  const group = world.entities.group[getDynamicQuorum(world).storageGroup]?.name ?? '';
  const isSettled = (later: World, name: string) =>
    !resourceState(later, findResourceByName(later, name)?.id ?? 'res:').endsWith('Pending');
  return {
    operations: disks.map(({ disk, name: resource }) => ({
      command: {
        type: 'createResource',
        ...common,
        resource,
        resourceType: 'Physical Disk',
        group,
        parameters: { disk: volumeAccessPath(world, disk) },
      },
    })),
    next: () => ({
      operations: disks.map(({ name: resource }) => ({
        command: { type: 'onlineResource', resource },
        isDone: (later) => isSettled(later, resource),
      })),
    }),
  };
}

function addDisks({ world, input }: CmdletCall): Change {
  if (input === null) throw createError('missingValue', { name: 'InputObject' });
  const numbers = input.map((object) => isKind(object, 'object') && object.get('Number'));
  const disks = listAvailableDisks(world).filter(({ disk }) => numbers.includes(disk.number));
  if (disks.length < new Set(numbers).size) throw createError('diskTaken');
  const names = disks.map(({ name }) => name);
  return { ...addToAvailableStorage(world, disks), getOutput: createOutput('ClusterResource', names) };
}

const toShareObject = ({ reader }: CmdletCall, { name, path, remark, scope }: Share): PsObject =>
  createObject(
    'SmbShare',
    {
      Name: name,
      ScopeName: scope?.[0] ?? '*',
      Path: path,
      Description: renderOutput([remark], reader).join(''),
    },
    { text: name },
  );

/** A witness share that refuses the cluster lets its computer account only read (WS-29, WS-85). */
function listAccess(
  { cluster, directory, surroundings }: World,
  node: ComputerNode,
  name: string,
): readonly (readonly string[])[] {
  const administrators = ['BUILTIN\\Administrators', 'Full'];
  if (name.endsWith('$')) return [administrators];
  if (!sameName(name, WITNESS_SHARE_NAME))
    return [administrators, [`${directory.netbiosName}\\Domain Users`, 'Change']];
  const isRefusing = surroundings.refusingWitnesses?.includes(`\\\\${node.name}\\${WITNESS_SHARE_NAME}`);
  return [administrators, [`${directory.netbiosName}\\${cluster?.name}$`, isRefusing ? 'Read' : 'Change']];
}

function readShares(call: CmdletCall, node: ComputerNode, names = call.args.Name) {
  const shares = listShares(call.world, node).map((share) => toShareObject(call, share));
  return selectByName(shares, names, 'Get-SmbShare');
}

function readAccess(call: CmdletCall, node: ComputerNode) {
  const names = call.args.Name ?? call.input?.map((share) => toText(share));
  if (names === undefined) throw createError('missingValue', { name: 'Name' });
  return readShares(call, node, names).flatMap((share): readonly (PsObject | ScriptError)[] => {
    if (share instanceof ScriptError) return [share];
    const Name = toText(share);
    return listAccess(call.world, node, Name).map(([AccountName = '', AccessRight = '']) =>
      createObject('SmbShareAccessControlEntry', {
        Name,
        AccountName,
        AccessControlType: 'Allow',
        AccessRight,
      }),
    );
  });
}

export const storageCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterAvailableDisk',
    parameters: [{ ...clusterParameter, isPositional: true }],
    omittedParameters: ['Disk', 'All'],
    inputs: ['Cluster'],
    examples: ['Get-ClusterAvailableDisk'],
    read: ({ world }) => ({
      objects: listAvailableDisks(world).map(({ disk, name }) =>
        createObject(
          'ClusterDiskInfo',
          {
            Cluster: world.cluster?.name ?? '',
            Name: name,
            Number: disk.number,
            Size: disk.sizeMb * BYTES_PER_MIB,
          },
          { text: name },
        ),
      ),
    }),
  },
  {
    name: 'Add-ClusterDisk',
    parameters: [{ name: 'InputObject', type: 'any', isPositional: true }, clusterParameter],
    inputs: ['ClusterDiskInfo'],
    output: 'ClusterResource',
    examples: ['Get-ClusterAvailableDisk | Add-ClusterDisk'],
    change: addDisks,
  },
  {
    name: 'Get-SmbShare',
    parameters: [shareName, sessionParameter],
    omittedParameters: ['ScopeName', 'Special'],
    omittedPosition: 'ScopeName',
    worksWithoutCluster: true,
    examples: ['Get-SmbShare -CimSession MGMT1'],
    read: (call) => readComputers(call, (node) => readShares(call, node)),
  },
  {
    name: 'Get-SmbShareAccess',
    parameters: [shareName, sessionParameter],
    omittedParameters: ['ScopeName'],
    omittedPosition: 'ScopeName',
    inputs: ['SmbShare'],
    worksWithoutCluster: true,
    examples: ['Get-SmbShareAccess witness -CimSession MGMT1'],
    read: (call) => readComputers(call, (node) => readAccess(call, node)),
  },
];
