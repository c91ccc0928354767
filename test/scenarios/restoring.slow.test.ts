import { expect, it } from 'vitest';
import { type Command, commandSpecs } from '#domain';
import { runScenario } from '#scenarios';
import { scenarioFiles } from './scenario-files.ts';

type CommandType = Command['type'];

/** The command that brings back what each deleting command removes. `restoring.yaml` plays these pairs. */
const played: Partial<Record<CommandType, CommandType>> = {
  deleteDataFile: 'restoreStore',
  deleteDnsRecord: 'addDnsRecord',
  deleteGroup: 'createGroup',
  deleteResource: 'createResource',
  deleteUser: 'createUser',
  evictNode: 'addNode',
  removeFromGroup: 'addToGroup',
  removeRegistryCheckpoint: 'addRegistryCheckpoint',
};

/** The pairs that `restoring.yaml` does not play. Null means that the simulator has no way back. */
const unplayed: Partial<Record<CommandType, CommandType | null>> = {
  cleanUpNode: 'addNode',
  deleteBackupSchedule: 'scheduleBackup',
  deleteLogFiles: 'restoreStore',
  deleteMaintenanceJob: 'createMaintenanceJob',
  deleteNlbCluster: 'createNlbCluster',
  deleteNlbHost: 'addNlbHost',
  deleteRegistryValue: 'setRegistryValue',
  deleteResourceType: 'createResourceType',
  deleteStorageGroup: 'createStorageGroup',
  deleteStore: 'createMailboxStore',
  deleteVolume: 'createPartition',
  // A static mapping exists only as a fault.
  deleteWinsMapping: null,
  dissolveTeam: 'teamAdapters',
  removeCard: 'fitCard',
  removeDevice: 'placeDevice',
  removeDriveLetter: 'changeDriveLetter',
  removeExchange: 'installExchange',
  removeMountPoint: 'addMountPoint',
  removePart: 'installPart',
  removePersistentTarget: 'logOnTarget',
  removeTargetPortal: 'addTargetPortal',
  removeVirtualServer: 'createResource',
  revokeGoExchangeLicence: 'licenseGoExchange',
  uninstallGoExchange: 'installGoExchange',
  unplanMaintenanceJob: 'planMaintenanceJob',
};

it('names a way back for every deleting command', () => {
  const deleting = Object.keys(commandSpecs).filter((type) =>
    /^(cleanUp|delete|dissolve|evict|remove|revoke|uninstall|unplan)/.test(type),
  );
  expect(Object.keys({ ...played, ...unplayed }).toSorted()).toEqual(deleting.toSorted());
});

const runs = (scenarioFiles.find(({ name }) => name === 'restoring.yaml')?.cases ?? []).map((scenario) =>
  runScenario(scenario).trace.flatMap(({ type, data }) =>
    type === 'command.accepted' ? String(data.command) : [],
  ),
);

it.each(Object.entries(played))('accepts %s, and then %s', (deleting, restoring) => {
  const later = runs.flatMap((run) => (run.includes(deleting) ? run.slice(run.indexOf(deleting)) : []));
  expect(later).toContain(restoring);
});
