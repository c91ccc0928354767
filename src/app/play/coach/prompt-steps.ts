import type { Command, CommandOf, CommandType, World } from '#domain';
import {
  findEvsByName,
  findNodeByName,
  findStorageGroupByName,
  getCheckpointLog,
  getControllerName,
  getLogPrefix,
  listDomainControllers,
  listLogFiles,
  listRespondingControllers,
  sameName,
} from '#domain/selectors';
import { findConnection } from './command-targets.ts';

type Lines = readonly string[];
type Formatter<T extends CommandType> = (command: CommandOf<T>, world: World) => Lines;

const quote = (text: string): string => (/[\s,]/.test(text) ? `"${text}"` : text);
const yesNo = (isOn: boolean): string => (isOn ? 'yes' : 'no');
const when = (condition: boolean, line: string): Lines => (condition ? [line] : []);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('\\'));

function formatDistinguishedName(
  { directory }: World,
  name: string,
  container: 'Users' | 'Computers',
): string {
  const domain = directory.domain.split('.').map((label) => `DC=${label}`);
  return quote([`CN=${name}`, `CN=${container}`, ...domain].join(','));
}

/** Each `netsh` line changes one group of settings, so a group that is already correct gets none. */
const formatAddresses: Formatter<'configureConnection'> = (command, world) => {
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
};

const formatMembership: Formatter<'addToGroup' | 'removeFromGroup'> = ({ type, group, account }) => {
  const change = `${quote(group)} ${quote(account)} ${type === 'addToGroup' ? '/add' : '/delete'}`;
  return [group === 'Administrators' ? `net localgroup ${change}` : `net group ${change} /domain`];
};

const formatAccount: Formatter<'setUserProperties'> = (command, world) => {
  const { name, passwordNeverExpires, mustChangePassword, disabled, locked } = command;
  const options = Object.entries({
    pwdneverexpires: passwordNeverExpires,
    mustchpwd: mustChangePassword,
    disabled,
  })
    .flatMap(([option, isOn]) => (isOn === undefined ? [] : `-${option} ${yesNo(isOn)}`))
    .join(' ');
  return [
    ...when(options !== '', `dsmod user ${formatDistinguishedName(world, name, 'Users')} ${options}`),
    ...when(locked === false, `net user ${quote(name)} /active:yes /domain`),
  ];
};

/** `adrestore` brings an object back disabled (O-122), so a complete restore takes a second line. */
const formatComputerObject: Formatter<'changeComputerObject'> = ({ name, action }, world) => [
  ...when(action === 'restore' || action === 'reanimate', `adrestore -r ${name}`),
  ...when(
    action === 'restore' || action === 'enable',
    `dsmod computer ${formatDistinguishedName(world, name, 'Computers')} -disabled no`,
  ),
];

/** A wildcard selects the committed logs only if the checkpoint is in the current log, which has no number. */
const formatLogMove: Formatter<'moveLogFiles'> = (command, world) => {
  const { logs, folder, destination, copy } = command;
  const evs = findEvsByName(world, command.server);
  const group = evs && findStorageGroupByName(evs, command.storageGroup);
  if (evs === undefined || group === undefined || typeof logs !== 'string') return [];
  const isCommitted = getCheckpointLog(world, group) === listLogFiles(world, group).at(-1)?.[1];
  const files = `${folder ?? group.logPath}\\${getLogPrefix(evs, group)}${logs === 'all' ? '' : '0'}*.log`;
  return when(
    logs === 'all' || isCommitted,
    `${copy ? 'copy' : 'move'} ${quote(files)} ${quote(destination)}`,
  );
};

const formatClock: Formatter<'synchronizeClock'> = ({ node, source }, world) => {
  if (source === 'domain') return ['w32tm /resync'];
  const reachable = listRespondingControllers(world, undefined, findNodeByName(world, node)?.id ?? 'node:');
  const controllers = [...reachable, ...listDomainControllers(world)].slice(0, 1);
  return controllers.map((controller) => `net time \\\\${getControllerName(world, controller)} /set`);
};

const startTypeNames = { automatic: 'auto', manual: 'demand', disabled: 'disabled' };

const formatters: { readonly [T in CommandType]?: Formatter<T> } = {
  startClusterService: ({ switches = '' }) => [`net start clussvc ${switches}`.trim()],
  stopClusterService: () => ['net stop clussvc'],
  setGroupProperties: ({ group, antiAffinityClasses, persistentState }) => [
    ...when(
      antiAffinityClasses !== undefined,
      `cluster group ${quote(group)} /prop AntiAffinityClassNames="${antiAffinityClasses?.join('","')}"`,
    ),
    ...when(
      typeof persistentState === 'boolean',
      `cluster group ${quote(group)} /prop PersistentState=${Number(persistentState)}`,
    ),
  ],
  setResourceProperties: ({ resource, maintenance }) =>
    when(
      maintenance !== undefined,
      `cluster resource ${quote(resource)} /maint:${maintenance ? 'on' : 'off'}`,
    ),
  storeProperties: ({ object, properties }) =>
    when(
      object.kind === 'cluster' &&
        properties.every(({ scope, value }) => scope === 'common' && typeof value === 'number'),
      `cluster /prop ${properties.map(({ name, value }) => `${name}=${value}`).join(' ')}`,
    ),
  deleteRegistryValue: ({ key, name }) => when(name !== '', `reg delete ${quote(key)} /v ${quote(name)} /f`),
  synchronizeClock: formatClock,
  setServiceStartType: ({ service, startType }) => [
    `sc config ${service} start= ${startTypeNames[startType]}`,
  ],
  setServicePassword: ({ password }) => [`sc config clussvc password= ${quote(password)}`],
  writeDiskSignature: ({ disk, signature }) => [`dumpcfg /s ${signature} ${disk}`],

  configureConnection: formatAddresses,
  setConnectionEnabled: (command, world) => [
    `netsh interface set interface name=${quote(findConnection(world, command)?.name ?? '')} admin=${command.enabled ? 'enabled' : 'disabled'}`,
  ],
  disableOffloading: () => ['netsh interface ip set chimney disabled'],
  addDnsRecord: ({ name, address }, { directory }) => [
    `dnscmd /recordadd ${directory.domain} ${name} A ${address}`,
  ],
  deleteDnsRecord: ({ name }, { directory }) => [`dnscmd /recorddelete ${directory.domain} ${name} A /f`],
  deleteWinsMapping: ({ name }) => [`netsh wins server delete name Name=${name}`],
  shutDownOldServer: ({ address }) => [`shutdown /s /m \\\\${address}`],
  restartIis: () => ['iisreset'],
  controlNlbHost: ({ action }) => [`nlb ${action}`],
  controlNlbPort: ({ action, port }) => [`nlb ${action} ${port}`],

  addToGroup: formatMembership,
  removeFromGroup: formatMembership,
  setUserProperties: formatAccount,
  changeComputerObject: formatComputerObject,
  setExchangeGroupMembership: ({ group, member, isMember }, world) => {
    const container = member === 'Exchange Domain Servers' ? 'Users' : 'Computers';
    const change = `${isMember ? '-addmbr' : '-rmmbr'} ${formatDistinguishedName(world, member, container)}`;
    return [`dsmod group ${formatDistinguishedName(world, group, 'Users')} ${change}`];
  },
  refreshGroupPolicy: () => ['gpupdate /force'],

  moveLogFiles: formatLogMove,
  // A database moves together with its streaming file.
  moveDataFile: ({ path, destination, copy }) => [
    `${copy ? 'copy' : 'move'} ${quote(path.replace(/\.edb$/i, '.*'))} ${quote(parentOf(destination))}`,
  ],
  deleteDataFile: ({ path }) => [`del ${quote(path)}`],
};

/** Lists the lines that issue a command at a command prompt, in order. The list is empty if there are none. */
export function listPromptLines(world: World, command: Command): Lines {
  const format = formatters[command.type] as Formatter<CommandType> | undefined;
  return format?.(command, world) ?? [];
}

/** Returns the line that creates the folder to which a command moves files, unless that is known to exist. */
export function findFolderLine(world: World, command: Command): string | null {
  if (command.type !== 'moveLogFiles' && command.type !== 'moveDataFile') return null;
  const folder = command.type === 'moveLogFiles' ? command.destination : parentOf(command.destination);
  const used = (findEvsByName(world, command.server)?.storageGroups ?? []).flatMap(({ logPath, stores }) => [
    logPath,
    ...stores.map(({ database }) => parentOf(database)),
  ]);
  return folder.startsWith('\\\\') || used.some((one) => sameName(one, folder))
    ? null
    : `md ${quote(folder)}`;
}
