// The commands for a server's connections, disks, services and load balancing.
import type { CommandOf, World } from '#domain';
import { findNodeByName, rows, sameName, serviceRows } from '#domain/selectors';
import { directoryGuides } from './directory-guides.ts';
import { inPlace, onNode } from './guide.ts';
import { findConnection } from './targets.ts';

function findService({ node, service }: CommandOf<'setServiceStartType'>, world: World) {
  const computer = findNodeByName(world, node);
  return computer && serviceRows(world, computer).find(({ settable }) => settable === service);
}

const findDisk = (world: World, disk: number) => rows(world, 'disk').find(({ number }) => number === disk);

const nlbHostTasks = {
  start: 'startNlbHost',
  stop: 'stopNlbHost',
  resume: 'resumeNlbHost',
  drainstop: null,
  suspend: null,
} as const;

export const windowsGuides = {
  ...directoryGuides,
  ...inPlace('network-connections', {
    configureConnection: {
      identity: ['node', 'adapter'],
      objects: ({ node, adapter }) => [`${node}:${adapter}`],
      isDone: (world, { node, address, mask, gateway, dns }) =>
        rows(world, 'nic').some(
          (nic) =>
            nic.node === findNodeByName(world, node)?.id &&
            [nic.address, nic.mask, nic.gateway, ...nic.dns].join() ===
              [address, mask, gateway, ...dns].join(),
        ),
      findConflict(world, command) {
        const { address: actual = '', name } = findConnection(world, command) ?? {};
        const subject = `${command.node}: ${name}`;
        return (
          ![command.address, ''].includes(actual) && {
            conflict: 'wrongAddress',
            subject,
            actual,
            wanted: command.address,
          }
        );
      },
      task: ({ gateway, dns }) => (gateway === '' && dns.length === 0 ? 'privateAddress' : 'publicAddress'),
      values: (command, world) => ({ connection: findConnection(world, command)?.name ?? command.name }),
    },
    setConnectionEnabled: {
      task: ({ enabled }) => (enabled ? 'enableConnection' : null),
    },
    setBindingOrder: {},
    teamAdapters: {},
    dissolveTeam: {},
  }),
  ...inPlace('disk-management', {
    initialiseDisk: {
      isDone: (world, { disk }) => findDisk(world, disk)?.initialised === true,
      needsIdleCluster: true,
    },
    formatVolume: {
      isDone: (world, { disk, fileSystem }) =>
        findDisk(world, disk)?.dynamic !== true && findDisk(world, disk)?.volume?.fileSystem === fileSystem,
      needsIdleCluster: true,
      needsRepairOf: ['diskDynamic'],
      task: ({ letter }, { cluster }) =>
        cluster !== null ? 'formatReplacement' : letter === 'Q' ? 'formatQuorum' : 'formatData',
    },
    changeDriveLetter: {
      isDone: (world, { disk, letter }) => findDisk(world, disk)?.volume?.letter === letter,
    },
    removeDriveLetter: {},
    addMountPoint: {},
    removeMountPoint: {},
    deleteVolume: {},
    convertDisk: { assumes: { to: 'basic' } },
    setLocalDriveLetter: {
      task: ({ letter }) => (letter === '' ? 'removeUsbLetter' : 'changeUsbLetter'),
      values: ({ node, drive }, world) => ({
        current: findNodeByName(world, node)?.localDrives?.[drive]?.letter ?? '',
      }),
    },
  }),
  ...inPlace('services', {
    setServiceStartType: {
      ...onNode,
      task(command, world) {
        if (command.startType !== 'manual')
          return command.startType === 'automatic' ? 'automaticService' : null;
        return findService(command, world)?.startType === 'automatic' ? 'manualService' : 'enableService';
      },
      values: (command, world) => ({ catalogId: findService(command, world)?.catalogId ?? '' }),
    },
    setServicePassword: onNode,
    controlVirusScanner: {
      otherPlace: ({ action }) => action === 'uninstall' && 'add-remove-programs',
      assumes: { action: 'uninstall' },
    },
  }),
  ...inPlace('command-prompt', {
    repairVolume: {},
    convertFileSystem: {},
    extendVolume: {},
    createPartition: {},
    stopVolumeCheck: {},
    writeDiskSignature: {},
    synchronizeClock: onNode,
    deleteRegistryValue: {
      task: ({ name }) => (sameName(name, 'ForceQuorum') ? 'deleteForceQuorum' : null),
    },
    setRegistryValue: {},
    shutDownOldServer: {},
    disableOffloading: {},
    restartIis: {},
    controlNlbPort: { assumes: { action: 'enable' } },
  }),
  ...inPlace('nlb-manager', {
    createNlbCluster: {},
    addNlbHost: {},
    deleteNlbHost: {},
    deleteNlbCluster: {},
    setNlbAddresses: {},
    controlNlbHost: {
      identity: ['node', 'action'],
      task: ({ action }) => nlbHostTasks[action],
    },
    setNlbPortRules: {},
    setNlbHostPort: {},
    setNlbMode: {},
  }),
  ...inPlace('switch-and-router', {
    plugNlbHosts: { assumes: { into: 'vlan' } },
    changeRouterArp: { assumes: { action: 'addStaticArp' } },
  }),
  ...inPlace('iscsi-initiator', {
    addTargetPortal: {},
    removeTargetPortal: {},
    logOnTarget: {},
    logOffTarget: {},
    removePersistentTarget: {},
  }),
  ...inPlace('windows-components', {
    installWindowsComponents: {
      ...onNode,
      isDone: (world, { node, components }) =>
        components.every((one) => findNodeByName(world, node)?.windowsComponents?.includes(one)),
    },
  }),
  ...inPlace('iis-manager', { setIisHostHeaders: {}, installCertificate: onNode }),
  ...inPlace('service-pack', { installServicePack: {} }),
  ...inPlace('system-properties', { joinDomain: onNode }),
  ...inPlace('date-and-time', { setClock: {} }),
  ...inPlace('event-viewer', { pinEvidence: {}, unpinEvidence: {} }),
};
