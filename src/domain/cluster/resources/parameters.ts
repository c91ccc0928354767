import { sameSubnet } from '../../core/addresses.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import { allowedVerdict, type Verdict } from '../../core/reasons.ts';
import { findDiskByLetter, findNetworkByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { toDiskParameters } from '../../hardware/disk-signatures.ts';
import type { Disk } from '../../hardware/world.ts';
import { isAddressInUse } from '../../windows/address-conflicts.ts';
import { checkNetbiosName } from '../../windows/commands/computer-checks.ts';
import { isValidMask, isValidUnicastAddress, networkAddress } from '../../windows/network.ts';
import { findDiskResource } from '../../windows/storage.ts';
import { findDiskByLetterOrMountPath, findDiskContainingPath } from '../../windows/volumes.ts';
import { getActiveNetworkName } from '../network-names.ts';
import { resourceState } from '../states.ts';
import type { Resource, ResourceParameters, ResourceTypeName } from '../world.ts';
import { findMountPointProblem } from './mount-points.ts';
import type { ParameterValidationInput, ResourceParameterFields } from './parameter-fields.ts';
import { validatePathAndShareParameters } from './program-checks.ts';

type Check = (world: World, input: ParameterValidationInput) => Verdict;

function addressChecks(world: World, { parameters, self }: ParameterValidationInput): Verdict {
  const { address, mask, network: networkName } = parameters;
  const network = networkName === undefined ? undefined : findNetworkByName(world, networkName);
  return runChecks([
    () =>
      rejectIf(address !== undefined && !isValidUnicastAddress(address), 'address.invalid', {
        address: address ?? '',
      }),
    () => rejectIf(mask !== undefined && !isValidMask(mask), 'mask.invalid', { mask: mask ?? '' }),
    () =>
      rejectIf(networkName !== undefined && network === undefined, 'network.unknown', {
        network: networkName ?? '',
      }),
    () =>
      rejectIf(network?.role === 'internal' || network?.role === 'disabled', 'network.notForClients', {
        network: network?.name ?? '',
      }), // W-1
    () => {
      if (address === undefined || mask === undefined || network === undefined) return null; // can be set later (C-4)
      const { subnet } = network;
      const fits = sameSubnet(address, subnet, mask) && networkAddress(address, mask) === subnet;
      return rejectIf(!fits, 'address.wrongSubnet', { address, subnet });
    },
    () =>
      rejectIf(address !== undefined && isAddressInUse(world, address, self?.id), 'address.taken', {
        address: address ?? '',
      }),
  ]);
}

function nameChecks(world: World, { parameters, self }: ParameterValidationInput): Verdict {
  const name = parameters.networkName;
  if (name === undefined) return allowedVerdict; // can be set later (C-4)
  const same = (other: string | undefined): boolean =>
    other !== undefined && other.toLowerCase() === name.toLowerCase();
  return runChecks([
    () => checkNetbiosName(name),
    () =>
      rejectIf(
        rows(world, 'node').some((node) => same(node.name)) ||
          rows(world, 'resource').some(
            (other) =>
              other.id !== self?.id &&
              (same(other.parameters.networkName) || same(getActiveNetworkName(other))),
          ),
        'name.taken',
        { name },
      ), // V-17, V-19
  ]);
}

function diskChecks(world: World, { parameters, self }: ParameterValidationInput): Verdict {
  if (parameters.disk === undefined) return allowedVerdict; // can be set later (C-4)
  const disk = findDiskByLetterOrMountPath(world, parameters.disk);
  return runChecks([
    () => rejectIf(disk === undefined, 'disk.unknown', { disk: parameters.disk ?? '' }),
    () => rejectIf(disk?.dynamic === true, 'disk.dynamic', { disk: parameters.disk ?? '' }), // L-31
    () => rejectIf(disk?.gpt === true, 'disk.gpt', { disk: parameters.disk ?? '' }), // L-33
    () => rejectIf(disk?.volume?.fileSystem === 'RAW', 'volume.unreadable', { disk: parameters.disk ?? '' }), // L-56
    () =>
      rejectIf(
        ![undefined, self?.id].includes(disk && findDiskResource(world, disk.id)?.id),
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
const usesMountPoint = (world: World, path: string, disk: Disk): boolean =>
  disk.volume?.mountedAt !== undefined && findDiskByLetter(world, path.slice(0, 1))?.id !== disk.id;

function attendantChecks(
  world: World,
  { parameters, dependsOn, group, self }: ParameterValidationInput,
): Verdict {
  const { administrativeGroup = '', routingGroup = '', dataDirectory = '' } = parameters;
  const disk = findDiskContainingPath(world, dataDirectory);
  const shared = disk !== undefined && dependsOn.some((row) => row.parameters.disk === disk.id);
  const onNode = world.entities.node[group.owner]?.exchange ?? null;
  return runChecks([
    () =>
      rejectIf(onNode === null, 'exchange.notInstalled', {
        node: world.entities.node[group.owner]?.name ?? '',
      }),
    () =>
      rejectIf(
        self === null && notOnline(world, dependsOn, 'Network Name') !== undefined,
        'exchange.nameNotOnline',
      ), // E-29
    () =>
      rejectIf(
        self === null && notOnline(world, dependsOn, 'Physical Disk') !== undefined,
        'exchange.diskNotOnline',
      ),
    () =>
      rejectIf(
        !world.directory.administrativeGroups.includes(administrativeGroup),
        'exchange.adminGroupUnknown',
        { name: administrativeGroup },
      ),
    () =>
      rejectIf(!world.directory.routingGroups.includes(routingGroup), 'exchange.routingGroupUnknown', {
        name: routingGroup,
      }),
    () =>
      rejectIf(!/^[A-Za-z]:\\[^"*?<>|]*$/.test(dataDirectory), 'exchange.dataDirectoryInvalid', {
        path: dataDirectory,
      }),
    () => rejectIf(!shared, 'exchange.dataDirectoryNotShared', { path: dataDirectory }), // E-32
    () =>
      rejectIf(
        disk !== undefined &&
          usesMountPoint(world, dataDirectory, disk) &&
          findMountPointProblem(world, disk) !== null,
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
  'File Share': validatePathAndShareParameters,
  'Print Spooler': validatePathAndShareParameters,
  'Generic Application': validatePathAndShareParameters,
  'Generic Service': validatePathAndShareParameters,
  'Generic Script': validatePathAndShareParameters,
};

/** Returns a rejection if the parameters are invalid, or null otherwise. */
export function checkResourceParameters(world: World, input: ParameterValidationInput): CheckResult {
  const verdict = checks[input.resourceType]?.(world, input);
  return verdict === undefined || verdict.ok ? null : verdict;
}

/** Converts names to IDs for storage. The parameters must have passed `checkResourceParameters`. */
export function toStoredParameters(world: World, fields: ResourceParameterFields): ResourceParameters {
  const { network, disk, ...rest } = fields;
  const networkRow = network === undefined ? undefined : findNetworkByName(world, network);
  const diskRow = disk === undefined ? undefined : findDiskByLetterOrMountPath(world, disk);
  return {
    ...rest,
    ...(networkRow === undefined ? {} : { network: networkRow.id }),
    ...(diskRow === undefined ? {} : toDiskParameters(diskRow)),
  };
}
