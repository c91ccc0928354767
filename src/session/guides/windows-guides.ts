// The commands for a server's connections, disks, services and load balancing.
import type { CommandOf, World } from '#domain';
import {
  findNodeByName,
  getControllerName,
  listDomainControllers,
  listRespondingControllers,
  rows,
  sameName,
  serviceRows,
} from '#domain/selectors';
import { directoryGuides } from './directory-guides.ts';
import { inPlace, onNode, quote, when } from './guide.ts';
import { findConnection } from './targets.ts';

/** Each `netsh` line changes one group of settings, so a group that is already correct gets none. */
function formatAddresses(command: CommandOf<'configureConnection'>, world: World) {
  const { address, mask, gateway, dns, registerInDns } = command;
  const nic = findConnection(world, command);
  const name = `name=${quote(nic?.name ?? command.name)}`;
  const route = gateway === '' ? 'none' : `${gateway} gwmetric=1`;
  const [preferred = 'none', ...alternates] = dns;
  const addressLine = `netsh interface ip set address ${name} source=static addr=${address} mask=${mask} gateway=${route}`;
  const dnsLines = [
    `netsh interface ip set dns ${name} source=static addr=${preferred} register=${registerInDns ? 'primary' : 'none'}`,
    ...alternates.map((server) => `netsh interface ip add dns ${name} addr=${server}`),
  ];
  const hasAddress = nic?.address === address && nic.mask === mask && nic.gateway === gateway;
  const hasDns = nic?.dns.join() === dns.join() && nic.registerInDns === registerInDns;
  return [...when(!hasAddress || hasDns, addressLine), ...(hasDns ? [] : dnsLines)];
}

function formatClock({ node, source }: CommandOf<'synchronizeClock'>, world: World) {
  if (source === 'domain') return ['w32tm /resync'];
  const reachable = listRespondingControllers(world, undefined, findNodeByName(world, node)?.id ?? 'node:');
  const controllers = [...reachable, ...listDomainControllers(world)].slice(0, 1);
  return controllers.map((controller) => `net time \\\\${getControllerName(world, controller)} /set`);
}

function findService({ node, service }: CommandOf<'setServiceStartType'>, world: World) {
  const computer = findNodeByName(world, node);
  return computer && serviceRows(world, computer).find(({ settable }) => settable === service);
}

const findDisk = (world: World, disk: number) => rows(world, 'disk').find(({ number }) => number === disk);

const startTypeNames = { automatic: 'auto', manual: 'demand', disabled: 'disabled' };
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
      lines: formatAddresses,
      powerShell: 'lines',
    },
    setConnectionEnabled: {
      task: ({ enabled }) => (enabled ? 'enableConnection' : null),
      lines: (command, world) => [
        `netsh interface set interface name=${quote(findConnection(world, command)?.name ?? '')} admin=${command.enabled ? 'enabled' : 'disabled'}`,
      ],
      powerShell: 'lines',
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
      lines: ({ service, startType }) => [`sc config ${service} start= ${startTypeNames[startType]}`],
    },
    setServicePassword: {
      ...onNode,
      lines: ({ password }) => [`sc config clussvc password= ${quote(password)}`],
    },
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
    writeDiskSignature: { lines: ({ disk, signature }) => [`dumpcfg /s ${signature} ${disk}`] },
    synchronizeClock: { ...onNode, lines: formatClock, powerShell: 'lines' },
    deleteRegistryValue: {
      task: ({ name }) => (sameName(name, 'ForceQuorum') ? 'deleteForceQuorum' : null),
      lines: ({ key, name }) => when(name !== '', `reg delete ${quote(key)} /v ${quote(name)} /f`),
    },
    setRegistryValue: {},
    shutDownOldServer: { lines: ({ address }) => [`shutdown /s /m \\\\${address}`] },
    disableOffloading: { lines: () => ['netsh interface ip set chimney disabled'] },
    restartIis: { lines: () => ['iisreset'] },
    controlNlbPort: { assumes: { action: 'enable' }, lines: ({ action, port }) => [`nlb ${action} ${port}`] },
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
      lines: ({ action }) => [`nlb ${action}`],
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
