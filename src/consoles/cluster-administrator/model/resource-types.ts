import type { ResourceTypeName, World } from '#domain';
import {
  listClusterNodes,
  listRegisteredResourceTypes,
  type RegisteredResourceType,
} from '#domain/selectors';

/** Maps each resource type to its translation key in `consoles-cluadmin`. */
export const resourceTypeLabelKeys = {
  'IP Address': 'ipAddress',
  'Network Name': 'networkName',
  'Physical Disk': 'physicalDisk',
  'Distributed Transaction Coordinator': 'dtc',
  'File Share': 'fileShare',
  'Print Spooler': 'printSpooler',
  'Generic Application': 'genericApplication',
  'Generic Service': 'genericService',
  'Generic Script': 'genericScript',
  'DHCP Service': 'dhcp',
  'WINS Service': 'wins',
  MSMQ: 'msmq',
  'Local Quorum': 'localQuorum',
  'Majority Node Set': 'majorityNodeSet',
  'Microsoft Exchange System Attendant': 'systemAttendant',
  'Microsoft Exchange Information Store': 'informationStore',
  'Microsoft Exchange Message Transfer Agent': 'mta',
  'Microsoft Exchange Routing Service': 'routing',
  'Microsoft Search Service Instance': 'search',
  'Microsoft Exchange SMTP Server Instance': 'smtp',
  'Microsoft Exchange HTTP Server Instance': 'http',
  'Microsoft Exchange POP3 Server Instance': 'pop3',
  'Microsoft Exchange IMAP4 Server Instance': 'imap4',
} as const satisfies Readonly<Record<ResourceTypeName, string>>;

const windowsTypes: readonly ResourceTypeName[] = [
  'DHCP Service',
  'Distributed Transaction Coordinator',
  'File Share',
  'Generic Application',
  'Generic Script',
  'Generic Service',
  'IP Address',
  'Local Quorum',
  'Majority Node Set',
  'MSMQ',
  'Network Name',
  'Physical Disk',
  'Print Spooler',
  'WINS Service',
];

/** Lists the Windows resource types, plus the Exchange types if Exchange is installed on any node. */
export function listBuiltInResourceTypes(world: World): readonly ResourceTypeName[] {
  const hasExchange = listClusterNodes(world).some((node) => node.exchange !== null);
  const all = Object.keys(resourceTypeLabelKeys) as ResourceTypeName[];
  const exchange = hasExchange ? all.filter((name) => name.startsWith('Microsoft ')) : [];
  return [...windowsTypes, ...exchange.toSorted((a, b) => (a < b ? -1 : 1))];
}

/** Lists the contents of the Resource Types folder: built-in types in wizard order, then custom types. */
export function listAllResourceTypes(world: World): readonly RegisteredResourceType[] {
  const all = listRegisteredResourceTypes(world);
  const builtIn = listBuiltInResourceTypes(world).flatMap(
    (name) => all.find((type) => type.name === name) ?? [],
  );
  return [...builtIn, ...all.filter(({ isBuiltIn }) => !isBuiltIn)];
}

/** Whether the type ships with Windows or Exchange and therefore has a translated name. */
export function isBuiltInType(name: string): name is ResourceTypeName {
  return Object.hasOwn(resourceTypeLabelKeys, name);
}
