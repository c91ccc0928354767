import type { World } from '#domain';
import {
  getControllerName,
  getGenerationRules,
  listDomainControllers,
  networkAddress,
  rows,
} from '#domain/selectors';
import { toEnd } from './cabling.ts';

const ROW_ORDER = [
  'network',
  'controller',
  'adapter',
  'cluster',
  'virtualServer',
  'fileServer',
  'nlb',
] as const;

export interface AddressRow {
  readonly kind: (typeof ROW_ORDER)[number];
  readonly name: string;
  /** An adapter's port, such as NIC1, and its connection name. Both are empty for other kinds of row. */
  readonly adapter: string;
  readonly connection: string;
  readonly address: string;
  readonly mask: string;
  readonly gateway: string;
  readonly dns: string;
  /** The trainee must configure these values. */
  readonly isPlanned: boolean;
}

export const EMPTY_ROW = {
  name: '',
  adapter: '',
  connection: '',
  address: '',
  mask: '',
  gateway: '',
  dns: '',
  isPlanned: false,
};

/** Returns one row for each subnet, named after the first connection in it. */
function listNetworks(plan: readonly AddressRow[]): readonly AddressRow[] {
  const networks = new Map<string, AddressRow>();
  for (const { connection: name, address, mask } of plan.filter(({ kind }) => kind === 'adapter')) {
    const subnet = networkAddress(address, mask);
    if (!networks.has(subnet))
      networks.set(subnet, { ...EMPTY_ROW, kind: 'network', name, address: subnet, mask });
  }
  return [...networks.values()];
}

/** Adds a row for each subnet, and sorts the rows by kind and name. */
export function completeAddressPlan(plan: readonly AddressRow[]): readonly AddressRow[] {
  const sortKey = (row: AddressRow) => `${ROW_ORDER.indexOf(row.kind)} ${row.name} ${row.adapter}`;
  return [...listNetworks(plan), ...plan].sort((a, b) => sortKey(a).localeCompare(sortKey(b)));
}

function listAdapters(world: World): readonly AddressRow[] {
  return rows(world, 'nic').flatMap(({ node, port, team = [port], name, address, mask, gateway, dns }) => {
    const adapter = team.map((id) => toEnd(id).port).join('+');
    const row = {
      name: world.entities.node[node]?.name ?? '',
      adapter,
      connection: name,
      address,
      mask,
      gateway,
    };
    return address === '' ? [] : { ...EMPTY_ROW, kind: 'adapter', ...row, dns: dns.join(', ') };
  });
}

function listVirtualAddresses(world: World): readonly AddressRow[] {
  const resources = rows(world, 'resource');
  return resources.flatMap(({ resourceType, group, parameters: { address = '', mask = '' } }) => {
    if (resourceType !== 'IP Address') return [];
    const name =
      resources.find((one) => one.group === group && one.resourceType === 'Network Name')?.parameters
        .networkName ??
      world.entities.group[group]?.name ??
      '';
    return {
      ...EMPTY_ROW,
      kind:
        name === world.cluster?.name
          ? 'cluster'
          : getGenerationRules(world).supportsExchange
            ? 'virtualServer'
            : 'fileServer',
      name,
      address,
      mask,
    };
  });
}

/** Returns the addresses that a world's computers and clusters use. */
export function readAddressPlan(world: World): readonly AddressRow[] {
  const controllers = listDomainControllers(world).map(
    (controller): AddressRow => ({
      ...EMPTY_ROW,
      kind: 'controller',
      name: `${getControllerName(world, controller)} (${world.directory.domain})`,
      address: controller.address,
    }),
  );
  const { nlb } = world;
  const balanced: readonly AddressRow[] = nlb
    ? [{ ...EMPTY_ROW, kind: 'nlb', name: nlb.name, address: nlb.address, mask: nlb.mask }]
    : [];
  return completeAddressPlan([
    ...controllers,
    ...listAdapters(world),
    ...listVirtualAddresses(world),
    ...balanced,
  ]);
}
