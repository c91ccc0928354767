import type { BackupPolicy } from '#domain';
import {
  type CableKind,
  type ClientShares,
  type DeviceKind,
  type DeviceSetup,
  defaultTiming,
  type InitialMailboxLayout,
  type PartPort,
  type PortKind,
  type WindowsComponent,
  type WindowsEdition,
  type WorldSetup,
} from '#domain';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import { DAY_MS } from '#kernel';
import { timeOfDayToMs } from '#levels';
import { createDomainSetup } from '#session';
import type { InitialState } from './given-schema.ts';
import { describeLab } from './lab-directory.ts';
import { assignRackPositions, labShelf, labSpares, placeholderPlacement } from './lab-racks.ts';

/** The time at which building the lab begins. It is negative so that the scenario starts at time 0. */
export const LAB_BUILD_START_MS = -6 * 3_600_000;
/** The lab's time limit, which is longer than any scenario. */
const deadlineMs = 400 * DAY_MS;

/** The stages of preparing Active Directory for Exchange (E-39b). */
const preparedParts = {
  none: { forestPrepared: false, domainPrepared: false },
  forest: { forestPrepared: true, domainPrepared: false },
  all: { forestPrepared: true, domainPrepared: true },
} as const;

/** The contents of a lab. `networks` is in adapter order, and `disks` includes the quorum disk. */
export interface LabInventory {
  readonly nodes: readonly string[];
  /** The number of computers, from the start of `nodes`, that are cluster members initially. */
  readonly members: number;
  readonly networks: readonly string[];
  readonly quorum: 'disk' | 'local' | 'mns' | 'dynamic';
  /** Whether the majority node set has a file share witness. */
  readonly witness: boolean;
  readonly disks: number;
  /** Size overrides, by disk number. */
  readonly disksMb?: Readonly<Record<number, number>>;
  /** The backup policy of a server that the scenario's steps create. Defaults to `nightly`. */
  readonly backupPolicy?: BackupPolicy;
  /** Additional, unformatted shared disks. */
  readonly spareDisks: NonNullable<InitialState['spareDisks']>;
  /** Computers that are not joined to the domain. */
  readonly outsideDomain: readonly string[];
  /** The number of domain controllers. Defaults to one. */
  readonly controllers?: number | undefined;
  readonly exchange: boolean;
  /** The Exchange version to install: `2000`, or null for Exchange 2003 (E-77). */
  readonly version: '2000' | null;
  /** The Exchange service pack on every node, if any. */
  readonly servicePack?: 1 | 2 | undefined;
  /** SMTP domains of recipient policies (E-36). */
  readonly recipientPolicies: readonly string[];
  /** Which of ForestPrep and DomainPrep have been run. */
  readonly prepared: keyof typeof preparedParts;
  /** Windows edition overrides, by computer. The default is Enterprise (L-1 to L-4). */
  readonly editions: Readonly<Record<string, WindowsEdition>>;
  /** Installed Windows components, by computer. The default is all components (E-33). */
  readonly components: Readonly<Record<string, readonly WindowsComponent[]>>;
  readonly mailboxes: Readonly<Record<string, InitialMailboxLayout>>;
  /**
   * The storage topology: a switched fabric (the default), a direct or hub-based Fibre Channel loop, a SCSI
   * bus or iSCSI (T-15 to T-18).
   */
  readonly storage: 'fabric' | 'loop' | 'hub' | 'scsi' | 'iscsi';
  /** Whether a second array, to which the first can be mirrored, is connected to the fabric. */
  readonly hasMirror?: boolean;
  /** The names of the devices at each site. */
  readonly sites?: InitialState['sites'];
  /** The feeds, PDUs and UPSs that replace the dedicated feeds of the devices that they supply. */
  readonly power?: InitialState['power'];
  readonly zoning?: InitialState['zoning'];
  /** Computers with nonstandard hardware (L-49, L-53). */
  readonly hardware: Readonly<Record<string, 'listedAlone' | 'unlisted' | 'different' | 'endsWhilePowered'>>;
  readonly webAccess?: WorldSetup['webAccess'];
  /** NLB hosts, which have no shared storage (L-58). */
  readonly nlbHosts: readonly string[];
  /** The share of users for each client type, or null for the default. */
  readonly clients: ClientShares | null;
  /** Whether there are a parts shelf and a spares cart. */
  readonly shelf: boolean;
  /** The time of day at which the scenario starts. */
  readonly startsAt: string;
}

/** Returns the name of the network that connects to clients and the gateway. */
export function getPublicNetworkName({ networks }: LabInventory): string {
  return networks.find((name) => name === 'public') ?? networks[0] ?? 'public';
}

export const getNetworkSwitchName = (network: string): string => `SW-${network}`;
/** Returns the name of a device's dedicated power strip, which lets it lose power independently. */
export const getDevicePowerStripName = (device: string): string => `FEED-${device}`;
/** Returns the fault that causes a complete device failure. */
export const createDeviceFailureFault = (device: string) =>
  ({ fault: 'switch', target: { kind: 'device', device } }) as const;
/** Returns the port name of the adapter that connects each computer to `network`. */
export const getAdapterPortForNetwork = ({ networks }: LabInventory, network: string): string =>
  `nic${networks.findIndex((name) => name.toLowerCase() === network.toLowerCase()) + 1}`;
/** The storage array that provides all shared disks. */
export const STORAGE_ARRAY_NAME = 'ARRAY';
/** The two Fibre Channel switches. */
export const FC_SWITCH_NAMES = ['FC-A', 'FC-B'] as const;

/** The hub of the lab's arbitrated loop. */
const hubName = 'FC-HUB';
/** The name of the iSCSI network. */
export const ISCSI_NETWORK_NAME = 'iSCSI';
/** The iSCSI array's factory default IP address (T-18). */
export const ISCSI_PORTAL_ADDRESS = '192.168.130.101';

/** Creates the hardware setup for a plan, cabled and powered on but not yet configured. */
export function createLabWorldSetup(plan: LabInventory): WorldSetup {
  const { nodes, networks, disks, mailboxes } = plan;
  const servers = nodes.map((node, index) => server(plan, node, index));
  const switches = networks.map((name) => lanSwitch(plan, name));
  const controllers = describeLab(plan).controllers.map(({ name }) =>
    device(name, 'domainController', [
      ['nic1', 'rj45'],
      ['psu1', 'inlet'],
    ]),
  );
  const storage = storageOf(plan);
  const isCurrent = plan.quorum === 'dynamic';
  const machines = [...controllers, ...switches, ...storage, ...servers];
  return {
    levelId: 'scenario',
    startsAtMs: timeOfDayToMs(plan.startsAt),
    ...(isCurrent ? { generation: 'current' } : {}),
    timing: defaultTiming,
    devices: assignRackPositions(machines, machines.map(powerStrip)),
    ...(plan.shelf ? { shelf: labShelf, spares: labSpares } : {}),
    cables: [...machines.map(powerCable), ...lanCables(plan), ...storageCables(plan)],
    disks: [
      ...Array.from({ length: disks }, (_, index) => ({
        array: STORAGE_ARRAY_NAME,
        number: index + 1,
        sizeMb: index === 0 ? 1_024 : (plan.disksMb?.[index + 1] ?? 102_400),
      })),
      ...plan.spareDisks.map((kind, index) => ({
        array: STORAGE_ARRAY_NAME,
        number: disks + index + 1,
        sizeMb: 102_400,
        gpt: kind === 'gpt',
        dynamic: kind === 'dynamic',
      })),
    ],
    computers: nodes.map((name) => ({
      name,
      device: name,
      edition: plan.editions[name] ?? 'enterprise',
      windowsComponents: plan.components[name] ?? (isCurrent ? [] : exchangePrerequisiteComponents),
      outsideDomain: plan.outsideDomain.includes(name),
    })),
    directory: {
      ...createDomainSetup(describeLab(plan), []).directory,
      ...preparedParts[isCurrent ? 'none' : plan.prepared],
      ...(plan.recipientPolicies.length > 0 ? { smtpDomains: plan.recipientPolicies } : {}),
    },
    accounts: [],
    mailUsers: 0,
    backupPolicy: plan.backupPolicy ?? 'nightly',
    mailboxes,
    ...(plan.clients === null ? {} : { clients: plan.clients }),
    ...(plan.nlbHosts.length > 0 ? { frontEnds: plan.nlbHosts } : {}),
    webAccess: plan.webAccess ?? {},
    objectives: [],
    deadlineMs,
    faults: [],
  };
}

/** Returns both ends of the cable for each of a computer's HBAs. */
export function getNodeFibreCableEnds(
  nodes: readonly string[],
  node: string,
): readonly (readonly [string, string])[] {
  return FC_SWITCH_NAMES.map((fabric, index) => [
    `${node}/hba${index + 1}`,
    `${fabric}/${nodes.indexOf(node) + 2}`,
  ]);
}

/** Returns the switch port that connects a computer to a network. */
export function switchPortFor(nodes: readonly string[], node: string, network: string): string {
  return `${getNetworkSwitchName(network)}/${nodes.indexOf(node) + 2}`;
}

/** Returns both ends of the cable between a computer's HBA and the hub. */
function getNodeHubCableEnds(nodes: readonly string[], node: string): readonly [string, string] {
  return [`${node}/hba1`, `${hubName}/${nodes.indexOf(node) + 2}`];
}

/** Returns both ends of a computer's iSCSI cable. */
function getNodeIscsiCableEnds(nodes: readonly string[], node: string): readonly [string, string] {
  return [`${node}/iscsi1`, switchPortFor(nodes, node, ISCSI_NETWORK_NAME)];
}

type PortSpec = readonly [name: string, kind: PortKind];
type CableSetup = WorldSetup['cables'][number];

const cable = (cableKind: CableKind, from: string, to: string): CableSetup => ({ cableKind, from, to });

const toPort = ([name, portKind]: PortSpec): PartPort => ({ name, portKind, label: name.toUpperCase() });

function numberedPorts(prefix: string, count: number, kind: PortKind): readonly PortSpec[] {
  return Array.from({ length: count }, (_, index) => [`${prefix}${index + 1}`, kind]);
}

function device(
  name: string,
  deviceKind: DeviceKind,
  ports: readonly PortSpec[],
  uplink = false,
): DeviceSetup {
  return {
    name,
    deviceKind,
    ...placeholderPlacement,
    ports: ports.map(toPort),
    switchedOn: true,
    uplink,
  };
}

const listings = { listedAlone: 'alone', unlisted: 'none' } as const;

function storageAdapters({ storage }: LabInventory, index: number): readonly PartPort[] {
  if (storage === 'iscsi') return numberedPorts('iscsi', 1, 'rj45').map(toPort);
  if (storage !== 'scsi') return numberedPorts('hba', 2, 'fc').map(toPort);
  // The two controllers on the bus need different SCSI IDs (T-15).
  return [{ name: 'scsi1', portKind: 'scsi', label: 'SCSI1', ...(index === 1 ? { scsiId: 6 } : {}) }];
}

function server(plan: LabInventory, name: string, index: number): DeviceSetup {
  const storage = plan.nlbHosts.includes(name) ? [] : storageAdapters(plan, index);
  const nics = numberedPorts('nic', plan.networks.length, 'rj45').map(toPort);
  const own = plan.hardware[name];
  return {
    ...device(name, 'server', []),
    ports: [
      ...nics,
      ...storage.map((port) =>
        own === 'endsWhilePowered' ? { ...port, needsPowerToTerminate: true as const } : port,
      ),
      toPort(['psu1', 'inlet']),
    ],
    ...(own === 'different' ? { model: 'other' } : {}),
    ...(own === 'listedAlone' || own === 'unlisted' ? { listing: listings[own] } : {}),
  };
}

/** Lists the computers that are connected to shared storage. */
function withStorage({ nodes, nlbHosts }: LabInventory): readonly string[] {
  return nodes.filter((name) => !nlbHosts.includes(name));
}

function storageOf(plan: LabInventory): readonly DeviceSetup[] {
  const { storage } = plan;
  const nodes = withStorage(plan);
  if (storage === 'loop') {
    const own = nodes.map((_, index): PortSpec => [`a${index}`, 'fc']);
    return [device(STORAGE_ARRAY_NAME, 'storageArray', [...own, ['psu1', 'inlet']])];
  }
  if (storage === 'hub')
    return [
      device(hubName, 'fcHub', [...numberedPorts('', fibrePortCount(plan), 'fc'), ['psu1', 'inlet']]),
      device(STORAGE_ARRAY_NAME, 'storageArray', [
        ['a0', 'fc'],
        ['psu1', 'inlet'],
      ]),
    ];
  if (storage === 'iscsi')
    return [
      lanSwitch(plan, ISCSI_NETWORK_NAME),
      device(STORAGE_ARRAY_NAME, 'storageArray', [
        ['a0', 'rj45'],
        ['b0', 'rj45'],
        ['psu1', 'inlet'],
      ]),
    ];
  if (storage === 'fabric')
    return [
      ...FC_SWITCH_NAMES.map((name) => ({
        ...device(name, 'fcSwitch', [...numberedPorts('', fibrePortCount(plan), 'fc'), ['psu1', 'inlet']]),
        ...(plan.zoning === 'wwn' && { zonesByWwn: true as const }),
      })),
      device(STORAGE_ARRAY_NAME, 'storageArray', [
        ['a0', 'fc'],
        ['b0', 'fc'],
        ['psu1', 'inlet'],
      ]),
    ];
  const array = device(STORAGE_ARRAY_NAME, 'storageArray', [['psu1', 'inlet']]);
  const isBetween = nodes.length > 1;
  const [a0, b0] = ['a0', 'b0'].map(
    (name): PartPort => ({ name, portKind: 'scsi', label: name.toUpperCase() }),
  );
  return a0 === undefined || b0 === undefined
    ? []
    : [{ ...array, ports: [...array.ports, isBetween ? { ...a0, terminated: false } : a0, b0] }];
}

/** The port count of a Fibre Channel switch or hub: one per computer plus the array, and at least eight. */
const fibrePortCount = ({ nodes }: LabInventory): number => Math.max(8, nodes.length + 1);

function lanSwitch(plan: LabInventory, network: string): DeviceSetup {
  const count = Math.max(16, plan.nodes.length + (plan.controllers ?? 1));
  const ports: readonly PortSpec[] = [...numberedPorts('', count, 'rj45'), ['psu1', 'inlet']];
  return device(getNetworkSwitchName(network), 'lanSwitch', ports, network === getPublicNetworkName(plan));
}

const powerStrip = ({ name }: DeviceSetup): DeviceSetup =>
  device(getDevicePowerStripName(name), 'powerStrip', [['out1', 'outlet']], true);

const powerCable = ({ name }: DeviceSetup): CableSetup =>
  cable('power', `${getDevicePowerStripName(name)}/out1`, `${name}/psu1`);

function lanCables(plan: LabInventory): readonly CableSetup[] {
  const { nodes, networks } = plan;
  return [
    ...describeLab(plan).controllers.map(({ name }, index) =>
      cable(
        'lan',
        `${name}/nic1`,
        `${getNetworkSwitchName(getPublicNetworkName(plan))}/${index === 0 ? 1 : nodes.length + 1 + index}`,
      ),
    ),
    ...networks.flatMap((network) =>
      nodes.map((node) =>
        cable(
          'lan',
          `${node}/${getAdapterPortForNetwork(plan, network)}`,
          switchPortFor(nodes, node, network),
        ),
      ),
    ),
  ];
}

export function storageCables(plan: LabInventory): readonly CableSetup[] {
  const { storage } = plan;
  const nodes = withStorage(plan);
  if (storage === 'loop')
    return nodes.map((node, index) => cable('fc', `${node}/hba1`, `${STORAGE_ARRAY_NAME}/a${index}`));
  if (storage === 'hub')
    return [
      cable('fc', `${STORAGE_ARRAY_NAME}/a0`, `${hubName}/1`),
      ...nodes.map((node) => cable('fc', ...getNodeHubCableEnds(nodes, node))),
    ];
  if (storage === 'iscsi')
    return [
      cable('lan', `${STORAGE_ARRAY_NAME}/a0`, `${getNetworkSwitchName(ISCSI_NETWORK_NAME)}/1`),
      ...nodes.map((node) => cable('lan', ...getNodeIscsiCableEnds(nodes, node))),
    ];
  // The bus has only two ends, so a third computer cannot be connected.
  if (storage === 'scsi')
    return nodes
      .slice(0, 2)
      .map((node, index) =>
        cable('scsi', `${node}/scsi1`, `${STORAGE_ARRAY_NAME}/${index === 0 ? 'a0' : 'b0'}`),
      );
  return [
    cable('fc', `${STORAGE_ARRAY_NAME}/a0`, `${FC_SWITCH_NAMES[0]}/1`),
    cable('fc', `${STORAGE_ARRAY_NAME}/b0`, `${FC_SWITCH_NAMES[1]}/1`),
    ...nodes.flatMap((node) => getNodeFibreCableEnds(nodes, node).map(([from, to]) => cable('fc', from, to))),
  ];
}
