import { sameSubnet } from '../../core/addresses.ts';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import { allowed, type Verdict } from '../../core/reasons.ts';
import { diskWithLetter, networkNamed, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { addressInUse } from '../../windows/address-conflicts.ts';
import { isValidAddress, isValidMask, networkAddress } from '../../windows/network.ts';
import { diskAt, diskOfPath } from '../../windows/volumes.ts';
import { networkNameOf } from '../network-names.ts';
import { resourceState } from '../states.ts';
import type { Resource, ResourceParameters, ResourceTypeName } from '../world.ts';
import { mountProblem } from './mount-points.ts';
import type { ParameterQuestion, ResourceParameterFields } from './parameter-fields.ts';
import { programChecks } from './program-checks.ts';

type Check = (world: World, question: ParameterQuestion) => Verdict;

function addressChecks(world: World, { parameters, self }: ParameterQuestion): Verdict {
  const { address, mask, network: networkName } = parameters;
  const network = networkName === undefined ? undefined : networkNamed(world, networkName);
  return judge([
    () =>
      refuseIf(address !== undefined && !isValidAddress(address), 'address.invalid', {
        address: address ?? '',
      }),
    () => refuseIf(mask !== undefined && !isValidMask(mask), 'mask.invalid', { mask: mask ?? '' }),
    () =>
      refuseIf(networkName !== undefined && network === undefined, 'network.unknown', {
        network: networkName ?? '',
      }),
    () =>
      refuseIf(network?.role === 'internal' || network?.role === 'disabled', 'network.notForClients', {
        network: network?.name ?? '',
      }), // W-1
    () => {
      if (address === undefined || mask === undefined || network === undefined) return null; // can be set later (C-4)
      const { subnet } = network;
      const fits = sameSubnet(address, subnet, mask) && networkAddress(address, mask) === subnet;
      return refuseIf(!fits, 'address.wrongSubnet', { address, subnet });
    },
    () =>
      refuseIf(address !== undefined && addressInUse(world, address, self?.id), 'address.taken', {
        address: address ?? '',
      }),
  ]);
}

function nameChecks(world: World, { parameters, self }: ParameterQuestion): Verdict {
  const name = parameters.networkName;
  if (name === undefined) return allowed; // can be set later (C-4)
  const same = (other: string | undefined): boolean =>
    other !== undefined && other.toLowerCase() === name.toLowerCase();
  return judge([
    () => refuseIf(name === '', 'name.empty'),
    () => refuseIf(name.length > 15, 'name.tooLong', { longest: 15 }),
    () => refuseIf(!/^[A-Za-z0-9-]+$/.test(name), 'name.invalidCharacters', { name }),
    () =>
      refuseIf(
        rows(world, 'node').some((node) => same(node.name)) ||
          rows(world, 'resource').some(
            (other) =>
              other.id !== self?.id && (same(other.parameters.networkName) || same(networkNameOf(other))),
          ),
        'name.taken',
        { name },
      ), // V-17, V-19
  ]);
}

function diskChecks(world: World, { parameters, self }: ParameterQuestion): Verdict {
  if (parameters.disk === undefined) return allowed; // can be set later (C-4)
  const disk = diskAt(world, parameters.disk);
  return judge([
    () => refuseIf(disk === undefined, 'disk.unknown', { disk: parameters.disk ?? '' }),
    () => refuseIf(disk?.dynamic === true, 'disk.dynamic', { disk: parameters.disk ?? '' }), // L-31
    () => refuseIf(disk?.gpt === true, 'disk.gpt', { disk: parameters.disk ?? '' }), // L-33
    () => refuseIf(disk?.volume?.fileSystem === 'RAW', 'volume.unreadable', { disk: parameters.disk ?? '' }), // L-56
    () =>
      refuseIf(
        rows(world, 'resource').some((other) => other.id !== self?.id && other.parameters.disk === disk?.id),
        'disk.alreadyResource',
        { disk: parameters.disk ?? '' },
      ),
  ]);
}

function notOnline(
  world: World,
  resources: readonly Resource[],
  resourceType: ResourceTypeName,
): Resource | undefined {
  return resources.find(
    (row) => row.resourceType === resourceType && resourceState(world, row.id) !== 'Online',
  );
}

/** Whether the path reaches the disk through a mount point instead of its drive letter. */
const leadsThrough = (world: World, path: string, disk: Disk): boolean =>
  disk.volume?.mountedAt !== undefined && diskWithLetter(world, path.slice(0, 1))?.id !== disk.id;

function attendantChecks(world: World, { parameters, dependsOn, group, self }: ParameterQuestion): Verdict {
  const { administrativeGroup = '', routingGroup = '', dataDirectory = '' } = parameters;
  const disk = diskOfPath(world, dataDirectory);
  const shared = disk !== undefined && dependsOn.some((row) => row.parameters.disk === disk.id);
  const onNode = world.entities.node[group.owner]?.exchange ?? null;
  return judge([
    () =>
      refuseIf(onNode === null, 'exchange.notInstalled', {
        node: world.entities.node[group.owner]?.name ?? '',
      }),
    () =>
      refuseIf(
        self === null && notOnline(world, dependsOn, 'Network Name') !== undefined,
        'exchange.nameNotOnline',
      ), // E-29
    () =>
      refuseIf(
        self === null && notOnline(world, dependsOn, 'Physical Disk') !== undefined,
        'exchange.diskNotOnline',
      ),
    () =>
      refuseIf(
        !world.directory.administrativeGroups.includes(administrativeGroup),
        'exchange.adminGroupUnknown',
        { name: administrativeGroup },
      ),
    () =>
      refuseIf(!world.directory.routingGroups.includes(routingGroup), 'exchange.routingGroupUnknown', {
        name: routingGroup,
      }),
    () =>
      refuseIf(!/^[A-Za-z]:\\[^"*?<>|]*$/.test(dataDirectory), 'exchange.dataDirectoryInvalid', {
        path: dataDirectory,
      }),
    () => refuseIf(!shared, 'exchange.dataDirectoryNotShared', { path: dataDirectory }), // E-32
    () =>
      refuseIf(
        disk !== undefined && leadsThrough(world, dataDirectory, disk) && mountProblem(world, disk) !== null,
        'exchange.mountPointInvalid',
        { path: dataDirectory },
      ), // L-15
  ]);
}

const checks: { readonly [K in ResourceTypeName]?: Check } = {
  'IP Address': addressChecks,
  'Network Name': nameChecks,
  'Physical Disk': diskChecks,
  'Microsoft Exchange System Attendant': attendantChecks,
  'File Share': programChecks,
  'Print Spooler': programChecks,
  'Generic Application': programChecks,
  'Generic Service': programChecks,
  'Generic Script': programChecks,
};

/** Returns a rejection if the parameters are invalid, or null otherwise. */
export function parameterRefusal(world: World, question: ParameterQuestion): Refusal {
  const verdict = checks[question.resourceType]?.(world, question);
  return verdict === undefined || verdict.ok ? null : verdict;
}

/** Converts names to IDs for storage. The parameters must have passed `checkResourceParameters`. */
export function storedParameters(world: World, fields: ResourceParameterFields): ResourceParameters {
  const { network, disk, ...rest } = fields;
  const networkRow = network === undefined ? undefined : networkNamed(world, network);
  const diskRow = disk === undefined ? undefined : diskAt(world, disk);
  return {
    ...rest,
    ...(networkRow === undefined ? {} : { network: networkRow.id }),
    ...(diskRow === undefined ? {} : { disk: diskRow.id }),
  };
}
