import { minutes, seconds } from '#kernel';
import { resourceTypeSpecs } from '../cluster/resource-types/resource-type-specs.ts';
import type { ResourceTypeName } from '../cluster/world.ts';
import type { TimingProfile } from '../core/timing.ts';

/**
 * The resource types whose durations are copied into the profile. Do not add to this list, because the profile
 * is part of every level's hash. Any other type takes its durations directly from its spec.
 */
const profiledTypes: readonly ResourceTypeName[] = [
  'IP Address',
  'Network Name',
  'Physical Disk',
  'Distributed Transaction Coordinator',
  'File Share',
  'Print Spooler',
  'Generic Application',
  'Generic Service',
  'Generic Script',
  'DHCP Service',
  'WINS Service',
  'MSMQ',
  'Local Quorum',
  'Majority Node Set',
  'Microsoft Exchange System Attendant',
  'Microsoft Exchange Information Store',
  'Microsoft Exchange Message Transfer Agent',
  'Microsoft Exchange Routing Service',
  'Microsoft Search Service Instance',
  'Microsoft Exchange SMTP Server Instance',
  'Microsoft Exchange HTTP Server Instance',
  'Microsoft Exchange POP3 Server Instance',
  'Microsoft Exchange IMAP4 Server Instance',
];

const listDurations = (table: 'onlineMs' | 'offlineMs') =>
  Object.fromEntries(profiledTypes.map((type) => [type, resourceTypeSpecs[type][table]]));

/**
 * Default durations for Windows Server 2003 and Exchange 2003. Sourced values cite a fact ID, and [SIM] marks
 * estimates that have no source.
 */
export const defaultTiming: TimingProfile = {
  bootMs: seconds(90), // [SIM]
  shutdownMs: seconds(75), // [SIM]
  interfaceLostMs: 2_400, // W-5
  nodeLostMs: 7_200, // W-6
  regroupMs: 400, // W-24: five stages take 2 s in total
  arbitrationWaitMs: seconds(7),
  quorumMountMs: seconds(3), // 10 s after the challenge began
  serviceRestartMs: seconds(60), // W-25, N-23
  serviceStartMs: seconds(5), // [SIM]
  joinMs: seconds(10), // [SIM]
  formMs: seconds(5), // [SIM]
  serviceStopMs: seconds(3), // [SIM]
  serviceHangMs: seconds(60), // N-34
  loopInitialisationMs: seconds(3), // [SIM]
  createClusterMs: minutes(3), // [SIM]
  addNodeMs: minutes(2), // [SIM]
  installExchangeMs: minutes(14), // [SIM]
  removeExchangeMs: minutes(5), // [SIM]
  installWindowsMs: minutes(25), // [SIM]
  windowsComponentsMs: minutes(3), // [SIM]
  prepareForestMs: minutes(10), // [SIM]
  prepareDomainMs: minutes(2), // [SIM]
  formatVolumeMs: seconds(20), // [SIM] quick format
  asrBackupMs: minutes(25), // [SIM]
  systemStateBackupMs: minutes(6), // [SIM]
  restoreNodeMs: minutes(45), // [SIM]
  reinstallWindowsMs: minutes(40), // [SIM]
  restoreSystemStateMs: minutes(8), // [SIM]
  moveMailboxMs: seconds(20), // [SIM] 40 MB
  moveGigabyteMs: seconds(60), // [SIM]
  moveLogsMs: seconds(30), // [SIM]
  reservationMs: seconds(3),
  looksAliveMs: seconds(5),
  isAliveMs: seconds(60),
  onlineMs: listDurations('onlineMs'),
  offlineMs: listDurations('offlineMs'),
  exchangeHealthMs: seconds(10), // E-41
  isAliveTimeoutMs: minutes(3), // E-42
  logReplayMs: [20_000, 70_000], // [SIM]: an unplanned failover takes 2 to 4 minutes in total (F-51)
};
