// The types that Exchange Setup registers in the cluster. Exchange supplies their behavior through `ResourceDll`.

import { checkCanManageEvs } from '../../windows/commands/permission-checks.ts';
import { INFORMATION_STORE_TYPE, MTA_TYPE, SYSTEM_ATTENDANT_TYPE } from './exchange-type-names.ts';
import type { ParameterSpecs } from './parameter-spec.ts';
import type { ResourceTypeSpec } from './resource-type-spec.ts';
import { checkSystemAttendant } from './system-attendant-checks.ts';

export const exresLibrary = { file: 'exres.dll', product: 'exchange', failureDetection: 'signal' } as const;

const commonParameters = {
  /** How long the resource can be unresponsive before it fails (E-42). */
  isAliveTimeoutMs: { property: 'IsAliveTimeout', kind: 'milliseconds', default: 180_000, isAdvanced: true },
} as const satisfies ParameterSpecs;

const systemAttendantParameters = {
  administrativeGroup: {
    property: 'AdministrativeGroup',
    kind: 'choice',
    listOptions: (world) => world.directory.administrativeGroups,
  },
  routingGroup: {
    property: 'RoutingGroup',
    kind: 'choice',
    listOptions: (world) => world.directory.routingGroups,
  },
  dataDirectory: { property: 'DataDirectory', kind: 'sharedFolder' },
  ...commonParameters,
} as const satisfies ParameterSpecs;

/** Creating it adds a virtual server to the organization, together with the automatic resources (E-29, E-35). */
const systemAttendantType: ResourceTypeSpec<typeof systemAttendantParameters> = {
  library: exresLibrary,
  dependencies: ['Network Name', 'Physical Disk'],
  parameters: systemAttendantParameters,
  onlineMs: [10_000, 20_000], // F-50
  offlineMs: [5_000, 8_000],
  creation: 'completeOnly',
  checkPermissions: checkCanManageEvs,
  checkParameters: checkSystemAttendant,
};

type ExchangeServiceSpec = ResourceTypeSpec<typeof commonParameters>;

const exchangeServiceType: ExchangeServiceSpec = {
  library: exresLibrary,
  dependencies: [SYSTEM_ATTENDANT_TYPE],
  parameters: commonParameters,
  onlineMs: [15_000, 20_000], // F-50
  offlineMs: [3_000, 6_000],
};

const automaticServiceType: ExchangeServiceSpec = { ...exchangeServiceType, creation: 'automatic' }; // E-12 to E-17

const informationStoreType: ExchangeServiceSpec = {
  ...automaticServiceType,
  onlineMs: [15_000, 45_000], // F-50
  offlineMs: [12_000, 25_000], // F-50: 20 to 40 s for the whole group
};

const mtaType: ExchangeServiceSpec = {
  ...automaticServiceType,
  onlineMs: [15_000, 25_000], // F-50
  offlineMs: [5_000, 10_000],
  isSingleInstance: true,
};

const searchType: ResourceTypeSpec = {
  library: { ...exresLibrary, file: 'gathercl.dll' },
  dependencies: [INFORMATION_STORE_TYPE],
  parameters: {},
  onlineMs: [5_000, 10_000], // F-50
  offlineMs: [2_000, 4_000],
  creation: 'automatic',
};

const optionalProtocolType: ExchangeServiceSpec = {
  ...exchangeServiceType,
  exchange2000Dependencies: [INFORMATION_STORE_TYPE],
};

const automaticProtocolType: ExchangeServiceSpec = { ...optionalProtocolType, creation: 'automatic' };

/** The resource types of an Exchange Virtual Server, spelled as in Cluster Administrator. */
export const exchangeResourceTypes = {
  [SYSTEM_ATTENDANT_TYPE]: systemAttendantType,
  [INFORMATION_STORE_TYPE]: informationStoreType,
  [MTA_TYPE]: mtaType,
  'Microsoft Exchange Routing Service': automaticServiceType,
  'Microsoft Search Service Instance': searchType,
  'Microsoft Exchange SMTP Server Instance': automaticProtocolType, // E-16
  'Microsoft Exchange HTTP Server Instance': automaticProtocolType, // E-17
  'Microsoft Exchange POP3 Server Instance': optionalProtocolType, // E-18
  'Microsoft Exchange IMAP4 Server Instance': optionalProtocolType, // E-19
};

export type ExchangeResourceTypeName = keyof typeof exchangeResourceTypes;
