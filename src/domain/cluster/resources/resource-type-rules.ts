import type { ResourceTypeName } from '../world.ts';
import type { ResourceParameterFields } from './parameter-fields.ts';

/** A resource type's requirements (R-55, E-8 to E-17). */
export interface ResourceTypeRequirements {
  /** The resource must depend on at least one resource of each of these types. */
  readonly needs: readonly ResourceTypeName[];
  /** Overrides `needs` in an Exchange 2000 virtual server (Z-7). */
  readonly needsIn2000?: readonly ResourceTypeName[];
  /** The required parameters. */
  readonly parameters: readonly (keyof ResourceParameterFields)[];
  /** Whether a cluster can have only one resource of this type (R-57, E-13). */
  readonly single: boolean;
  /** Whether it is created with the System Attendant and cannot be created manually (E-12 to E-17). */
  readonly automatic: boolean;
}

const attendant = 'Microsoft Exchange System Attendant';
const underStore = { needsIn2000: ['Microsoft Exchange Information Store'] } as const;

const automatic: ResourceTypeRequirements = {
  needs: [attendant],
  parameters: [],
  single: false,
  automatic: true,
};

const manualRule = (
  needs: readonly ResourceTypeName[] = [],
  parameters: ResourceTypeRequirements['parameters'] = [],
): ResourceTypeRequirements => ({ needs, parameters, single: false, automatic: false });

/** The requirements for each built-in resource type. */
export const requirementsByResourceType: Readonly<Record<ResourceTypeName, ResourceTypeRequirements>> = {
  'IP Address': manualRule([], ['address', 'mask', 'network']),
  'Network Name': manualRule(['IP Address'], ['networkName']),
  'Physical Disk': manualRule([], ['disk']),
  'Distributed Transaction Coordinator': { ...manualRule(['Network Name', 'Physical Disk']), single: true },
  'File Share': manualRule([], ['shareName', 'sharePath']),
  'Print Spooler': manualRule(['Network Name', 'Physical Disk'], ['spoolDirectory']),
  'Generic Application': manualRule([], ['commandLine', 'currentDirectory']),
  'Generic Service': manualRule([], ['serviceName']),
  'Generic Script': manualRule([], ['scriptFilePath']),
  'DHCP Service': manualRule(['Physical Disk']),
  'WINS Service': manualRule(['Physical Disk']),
  MSMQ: manualRule(['IP Address', 'Network Name', 'Physical Disk']),
  'Local Quorum': { ...manualRule(), single: true },
  'Majority Node Set': { ...manualRule(), single: true },
  [attendant]: manualRule(
    ['Network Name', 'Physical Disk'],
    ['administrativeGroup', 'routingGroup', 'dataDirectory'],
  ),
  'Microsoft Exchange Information Store': automatic,
  'Microsoft Exchange Message Transfer Agent': { ...automatic, single: true },
  'Microsoft Exchange Routing Service': automatic,
  'Microsoft Search Service Instance': { ...automatic, needs: ['Microsoft Exchange Information Store'] },
  'Microsoft Exchange SMTP Server Instance': { ...automatic, ...underStore }, // E-16
  'Microsoft Exchange HTTP Server Instance': { ...automatic, ...underStore }, // E-17
  'Microsoft Exchange POP3 Server Instance': { ...manualRule([attendant]), ...underStore }, // E-18
  'Microsoft Exchange IMAP4 Server Instance': { ...manualRule([attendant]), ...underStore }, // E-19
};

/** The built-in resource type names, spelled as in Cluster Administrator. */
export const builtInResourceTypeNames: readonly string[] = Object.keys(requirementsByResourceType);
