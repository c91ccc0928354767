import {
  fileShareType,
  genericApplicationType,
  genericScriptType,
  genericServiceType,
  printSpoolerType,
} from './application-types.ts';
import { ipAddressType } from './ip-address.ts';
import { networkNameType } from './network-name.ts';
import type { ParameterSpecs } from './parameter-spec.ts';
import { physicalDiskType } from './physical-disk.ts';
import { clusresLibrary, type ResourceTypeSpec } from './resource-type-spec.ts';

const dtcType: ResourceTypeSpec = {
  library: clusresLibrary,
  dependencies: ['Network Name', 'Physical Disk'],
  parameters: {},
  onlineMs: [3_000, 6_000], // [SIM]
  offlineMs: [1_000, 2_000],
  isSingleInstance: true,
};

/** The DHCP and WINS services keep their databases on a shared disk. */
const networkServiceType: ResourceTypeSpec = {
  library: clusresLibrary,
  dependencies: ['Physical Disk'],
  parameters: {},
  onlineMs: [2_000, 4_000], // [SIM]
  offlineMs: [1_000, 2_000],
};

const messageQueuingType: ResourceTypeSpec = {
  library: clusresLibrary,
  dependencies: ['IP Address', 'Network Name', 'Physical Disk'],
  parameters: {},
  onlineMs: [3_000, 6_000], // [SIM]
  offlineMs: [1_000, 3_000],
};

const localQuorumType: ResourceTypeSpec = {
  library: clusresLibrary,
  dependencies: [],
  parameters: {},
  onlineMs: [500, 500], // [SIM]
  offlineMs: [500, 500],
  isSingleInstance: true,
  quorum: 'local',
};

const majorityNodeSetParameters = {
  /** The file share witness, as `\\server\share`. */
  mnsFileShare: { property: 'MNSFileShare', kind: 'optionalText', default: '', isAdvanced: true },
} as const satisfies ParameterSpecs;

const majorityNodeSetType: ResourceTypeSpec<typeof majorityNodeSetParameters> = {
  library: clusresLibrary,
  dependencies: [],
  parameters: majorityNodeSetParameters,
  storedProperties: { MNSFileShareCheckInterval: 240, MNSFileShareDelay: 4 },
  onlineMs: [500, 1_000], // [SIM]
  offlineMs: [500, 500],
  isSingleInstance: true,
  quorum: 'mns',
};

/** The resource types that ship with Windows Server 2003, spelled as in Cluster Administrator. */
export const windowsResourceTypes = {
  'IP Address': ipAddressType,
  'Network Name': networkNameType,
  'Physical Disk': physicalDiskType,
  'Distributed Transaction Coordinator': dtcType,
  'File Share': fileShareType,
  'Print Spooler': printSpoolerType,
  'Generic Application': genericApplicationType,
  'Generic Service': genericServiceType,
  'Generic Script': genericScriptType,
  'DHCP Service': networkServiceType,
  'WINS Service': networkServiceType,
  MSMQ: messageQueuingType,
  'Local Quorum': localQuorumType,
  'Majority Node Set': majorityNodeSetType,
};
