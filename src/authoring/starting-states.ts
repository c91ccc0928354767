import { isAvailableIn } from '#domain/selectors';
import { findDeviceModel, type LevelFileInput } from '#levels';
import type { LevelEdit } from './hardware-edits.ts';

interface StartingState extends Pick<LevelFileInput, 'generation'> {
  readonly presets: readonly string[];
  readonly disks: number;
}

const currentServers = ['addresses-and-account', 'file-server-disks'];
const exchange = ['windows-prepared', 'two-node-cluster', 'msdtc', 'exchange-on-node1', 'exchange-on-node2'];

/** The starting states that the editor offers, each with its presets and the number of disks that they use. */
export const startingStates = {
  nothing: { presets: [], disks: 0 },
  windows: { presets: ['windows-prepared'], disks: 2, generation: '2003' },
  cluster: { presets: ['windows-prepared', 'two-node-cluster', 'msdtc'], disks: 2, generation: '2003' },
  exchange: { presets: exchange, disks: 2, generation: '2003' },
  mail: { presets: [...exchange, 'first-evs'], disks: 2, generation: '2003' },
  servicePack: { presets: [...exchange, 'exchange-sp1', 'first-evs'], disks: 2, generation: '2003' },
  two: { presets: [...exchange, 'first-evs', 'second-evs-two-disks'], disks: 4, generation: '2003' },
  servers: { presets: currentServers, disks: 2, generation: 'current' },
  fileServer: { presets: [...currentServers, 'file-server-cluster'], disks: 2, generation: 'current' },
} satisfies Readonly<Record<string, StartingState>>;

export type StartingStateId = keyof typeof startingStates;

/** Lists the starting states that suit a level's generation. */
export const listStartingStateIds = (level: Pick<LevelFileInput, 'generation'>): readonly StartingStateId[] =>
  Object.entries<StartingState>(startingStates).flatMap(([id, state]) =>
    isAvailableIn(level, state) ? (id as StartingStateId) : [],
  );

type Device = LevelFileInput['devices'][number];
type Cable = NonNullable<LevelFileInput['cables']>[number];

const SETUP_DURATION = '48h';
const MAX_RACK_UNITS = 42;
const NODES = ['NODE1', 'NODE2'];
const ARRAY = 'ARRAY1';
const SWITCH = 'LAN-SW1';
const REQUIRED_DEVICES = [
  { name: SWITCH, model: 'lan-switch-16', uplink: true },
  ...NODES.map((name) => ({ name, model: 'server-2u' as const })),
  { name: ARRAY, model: 'storage-array' },
] as const;

const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Returns the edits that select a starting state and add any hardware that its presets need. */
export function computeStartingStateEdits(level: LevelFileInput, id: StartingStateId): readonly LevelEdit[] {
  const { presets, disks } = startingStates[id];
  const { past } = level;
  if (presets.length === 0 && (past?.steps ?? []).length === 0) return [{ path: ['past'], value: undefined }];
  return [
    ...(presets.length === 0 ? [] : computeMissingHardwareEdits(level, disks)),
    past === undefined
      ? { path: ['past'], value: { presets, lasts: SETUP_DURATION } }
      : { path: ['past', 'presets'], value: presets },
  ];
}

function computeMissingHardwareEdits(level: LevelFileInput, diskCount: number): readonly LevelEdit[] {
  const { devices, computers, cables = [], disks = [] } = level;
  const addedDevices = listMissingDevices(devices);
  const addedComputers = NODES.filter((node) => !computers.some(({ device }) => isSame(device, node))).map(
    (name) => ({ name, device: name, edition: 'enterprise', exchangePrerequisites: true }),
  );
  const addedDisks = Array.from({ length: diskCount }, (_, index) => index + 1)
    .filter((number) => !disks.some((disk) => disk.number === number))
    .map((number) => ({ array: ARRAY, number, size: number === 1 ? '1GB' : '100GB' }));
  const turnOn = devices.flatMap(({ name, on }, index) =>
    on !== true && REQUIRED_DEVICES.some((one) => isSame(one.name, name))
      ? [{ path: ['devices', index, 'on'], value: true }]
      : [],
  );
  return [
    ...turnOn,
    ...append('devices', devices, addedDevices),
    ...append('cables', cables, listMissingCables([...devices, ...addedDevices], cables)),
    ...append('disks', disks, addedDisks),
    ...append('computers', computers, addedComputers),
  ];
}

function append(key: string, list: readonly unknown[], added: readonly unknown[]): readonly LevelEdit[] {
  if (list.length === 0 && added.length > 0) return [{ path: [key], value: added }];
  return added.map((value, index) => ({ path: [key, list.length + index], value }));
}

const heightOf = ({ model }: Pick<Device, 'model'>): number => findDeviceModel(model)?.heightUnits ?? 1;

/** Installs each missing device in the lowest free units of the first rack. */
function listMissingDevices(existing: readonly Device[]): readonly Device[] {
  const all = [...existing];
  const rack = existing[0]?.rack ?? 'A';
  for (const device of REQUIRED_DEVICES) {
    if (all.some(({ name }) => isSame(name, device.name))) continue;
    const overlaps = (unit: number) => (other: Device) =>
      other.rack === rack && other.unit < unit + heightOf(device) && unit < other.unit + heightOf(other);
    let unit = 1;
    while (unit < MAX_RACK_UNITS && all.some(overlaps(unit))) unit += 1;
    all.push({ ...device, rack, unit, on: true });
  }
  return all.slice(existing.length);
}

/**
 * Connects each required device that has no cable at all for a purpose. A single power feed or storage path is
 * left alone, because it may be the subject of the level.
 */
function listMissingCables(devices: readonly Device[], existing: readonly Cable[]): readonly Cable[] {
  const all = [...existing];
  const isFree = (port: string) => !all.some(({ from, to }) => isSame(from, port) || isSame(to, port));
  const portsOf = (name: string, kind: string): readonly string[] =>
    (findDeviceModel(devices.find((device) => isSame(device.name, name))?.model ?? '')?.ports ?? [])
      .filter(({ portKind }) => portKind === kind)
      .map((port) => `${name}/${port.name}`);
  const connect = (kind: Cable['kind'], from: string, candidates: readonly string[]) => {
    const to = candidates.find(isFree);
    if (to !== undefined && isFree(from)) all.push({ kind, from, to });
  };
  const feeds = devices.map(({ name }) => portsOf(name, 'outlet')).filter(({ length }) => length > 0);
  for (const { name } of REQUIRED_DEVICES) {
    const inlets = portsOf(name, 'inlet');
    if (!inlets.every(isFree)) continue;
    for (const [index, inlet] of inlets.entries())
      connect('power', inlet, [...(feeds[index] ?? []), ...feeds.flat()]);
  }
  for (const node of NODES) {
    connect('lan', `${node}/nic1`, portsOf(SWITCH, 'rj45'));
    const adapters = portsOf(node, 'fc');
    if (!adapters.every(isFree)) continue;
    for (const [index, adapter] of adapters.entries()) {
      const controller = `${ARRAY}/${index === 0 ? 'a' : 'b'}`;
      const ports = portsOf(ARRAY, 'fc').filter((port) => port.startsWith(controller));
      connect('fc', adapter, ports);
    }
  }
  const [first, second] = NODES.map((node) => portsOf(node, 'rj45')[1]);
  if (first !== undefined && second !== undefined) connect('crossover', first, [second]);
  return all.slice(existing.length);
}
