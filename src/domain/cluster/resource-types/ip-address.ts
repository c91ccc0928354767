import { isUsableHostAddress, sameSubnet } from '../../core/addresses.ts';
import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import { findNetworkByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isAddressInUse } from '../../windows/address-conflicts.ts';
import { isValidMask, isValidUnicastAddress, networkAddress, nicHasLink } from '../../windows/network.ts';
import { portsOfNic } from '../../windows/nic-teams.ts';
import { findNicOnNetwork, interfaceState, isInterfaceIsolated } from '../connectivity.ts';
import type { ParameterValidationInput } from '../resources/parameter-fields.ts';
import type { ClusterNetwork, Resource } from '../world.ts';
import type { ParameterSpecs } from './parameter-spec.ts';
import { clusresLibrary, type ResourceTypeSpec } from './resource-type-spec.ts';

const parameters = {
  address: { property: 'Address', kind: 'ipAddress' },
  mask: { property: 'SubnetMask', kind: 'subnetMask' },
  network: { property: 'Network', kind: 'network' },
  enableNetbios: { property: 'EnableNetBIOS', kind: 'flag', default: true },
} as const satisfies ParameterSpecs;

function checkSubnet(address?: string, mask?: string, network?: ClusterNetwork): CheckResult {
  if (address === undefined || mask === undefined || network === undefined) return null;
  const { subnet } = network;
  const fits = sameSubnet(address, subnet, mask) && networkAddress(address, mask) === subnet;
  return rejectIf(!fits, 'address.wrongSubnet', { address, subnet });
}

export function checkAddressParameters(
  world: World,
  { parameters, self }: Pick<ParameterValidationInput, 'parameters' | 'self'>,
): CheckResult {
  const { address, mask, network: networkName } = parameters;
  const network = networkName === undefined ? undefined : findNetworkByName(world, networkName);
  const isForClients = network?.role !== 'internal' && network?.role !== 'disabled'; // W-1
  return (
    rejectIf(address !== undefined && !isValidUnicastAddress(address), 'address.invalid', {
      address: address ?? '',
    }) ??
    rejectIf(mask !== undefined && !isValidMask(mask), 'mask.invalid', { mask: mask ?? '' }) ??
    rejectIf(
      address !== undefined && mask !== undefined && !isUsableHostAddress(address, mask),
      'address.invalid',
      { address: address ?? '' },
    ) ??
    rejectIf(networkName !== undefined && network === undefined, 'network.unknown', {
      network: networkName ?? '',
    }) ??
    rejectIf(!isForClients, 'network.notForClients', { network: network?.name ?? '' }) ??
    checkSubnet(address, mask, network) ??
    rejectIf(address !== undefined && isAddressInUse(world, address, self?.id), 'address.taken', {
      address: address ?? '',
    })
  );
}

function findOnlineProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const network =
    resource.parameters.network === undefined
      ? undefined
      : world.entities.network[resource.parameters.network];
  if (!isValidUnicastAddress(resource.parameters.address ?? '')) return 'addressInvalid'; // V-15
  if (!isValidMask(resource.parameters.mask ?? '')) return 'maskInvalid'; // V-15
  if (network === undefined) return 'networkMissing';
  const nic = findNicOnNetwork(world, owner, network);
  if (nic === undefined || portsOfNic(nic).every((port) => world.entities.port[port]?.broken === true))
    return 'adapterInvalid'; // V-15
  if (!nicHasLink(world, nic) || isInterfaceIsolated(world, owner, network)) return 'interfaceFailed';
  if (
    resource.parameters.address !== undefined &&
    isAddressInUse(world, resource.parameters.address, resource.id)
  )
    return 'duplicateAddress';
  return null;
}

/**
 * Returns why an online IP address fails: its network or adapter is gone (I-3), the interface is Failed
 * (W-18, W-20), or another computer has the address. An Unreachable interface is not a failure (W-19).
 */
function findConnectivityProblem(world: World, { parameters }: Resource, owner: NodeId): string | null {
  const { network, address = '' } = parameters;
  const row = network === undefined ? undefined : world.entities.network[network];
  if (row === undefined) return 'networkMissing';
  if (findNicOnNetwork(world, owner, row) === undefined) return 'adapterInvalid';
  if (interfaceState(world, owner, row.id) === 'Failed') return 'interfaceFailed';
  return world.surroundings.foreignAddresses.includes(address) ? 'duplicateAddress' : null; // F-21
}

export const ipAddressType: ResourceTypeSpec<typeof parameters> = {
  library: clusresLibrary,
  dependencies: [],
  parameters,
  storedProperties: { OverrideAddressMatch: false },
  onlineMs: [2_000, 3_000], // F-50
  offlineMs: [500, 1_000],
  checkParameters: checkAddressParameters,
  findOnlineProblem,
  healthChecks: [{ poll: 'looksAlive', findProblem: findConnectivityProblem }],
};
