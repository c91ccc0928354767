import type { DeviceSetup, WorldSetup } from '#domain';

/** Diagram dimensions in SVG units. Text that is 14 units high is readable on a phone. */
export const TOPOLOGY_DIMENSIONS = {
  node: { width: 118, height: 66, y: 146 },
  gap: 18,
  switch: { y: 74, height: 30 },
  storageSwitch: { y: 246, height: 24 },
  array: { y: 284, width: 190, height: 64 },
  height: 356,
} as const;

const { node: NODE, gap: GAP, array: ARRAY } = TOPOLOGY_DIMENSIONS;
const MIN_WIDTH = 400;
const MARGIN = 10;

/** Computes the positions of the computers, storage arrays and logical links in the topology diagram. */
export function layOutTopology(setup: WorldSetup) {
  const ofKind = (...kinds: readonly DeviceSetup['deviceKind'][]) =>
    setup.devices.filter((device) => kinds.includes(device.deviceKind));
  // Servers need no storage adapter to reach an array on the LAN (T-18).
  const isOnLan = ofKind('storageArray').some(({ ports }) => ports.some((port) => port.portKind === 'rj45'));
  // Front-end servers are never cluster nodes, even if they have storage ports (B-29).
  const isNode = (device: DeviceSetup) =>
    device.deviceKind === 'server' &&
    (hasStoragePort(device) || isOnLan) &&
    !(setup.frontEnds ?? []).includes(device.name);
  const hosts = inListedOrder(setup, ofKind('domainController', 'server'));
  const servers = hosts.filter((device) => !isNode(device));
  const nodes = hosts.filter(isNode);
  const computers = [...servers, ...nodes].map(({ name }, index) => ({
    name,
    x: MARGIN + index * (NODE.width + GAP),
    isNode: index >= servers.length,
  }));
  const storageArrays = ofKind('storageArray');
  const arraysWidth = storageArrays.length * (ARRAY.width + GAP) - GAP;
  const width = Math.max(MIN_WIDTH, computers.length * (NODE.width + GAP) + 2, arraysWidth + 2 * MARGIN);
  const members = computers.filter((computer) => computer.isNode);
  const frame = frameAround(members);
  const middle = frame === null ? width / 2 : frame.x + frame.width / 2;
  // Center the arrays below the nodes, within the diagram's margins.
  const left = Math.max(MARGIN, Math.min(middle - arraysWidth / 2, width - MARGIN - arraysWidth));
  const arrays = storageArrays.map(({ name }, index) => ({
    name,
    x: left + index * (ARRAY.width + GAP),
    disksMb: setup.disks.filter((disk) => disk.array === name).map(({ sizeMb }) => sizeMb),
  }));
  // The users reach only the switches with an uplink. The others carry heartbeats.
  const switches = ofKind('lanSwitch', 'hub');
  const uplinks = switches.filter(({ uplink }) => uplink);
  return {
    width,
    frame,
    computers,
    arrays,
    names: {
      nodes: nodes.map(({ name }) => name),
      servers: servers.map(({ name }) => name),
      switches: (uplinks.length > 0 ? uplinks : switches).map(({ name }) => name).sort(),
      storageSwitches: ofKind('fcSwitch', 'fcHub')
        .map(({ name }) => name)
        .sort(),
      arrays: arrays.map(({ name }) => name),
    },
    /** The x coordinate at which each private network link between adjacent nodes starts. */
    heartbeats: members.slice(0, -1).map(({ x }) => x + NODE.width),
    paths: members.flatMap((member, index) =>
      arrays.map((array) => ({
        from: member.x + NODE.width / 2,
        to: array.x + ((index + 1) * ARRAY.width) / (members.length + 1),
      })),
    ),
  };
}

/** Sorts the computers as the setup lists them, because a rack is filled from the bottom. New ones come last. */
function inListedOrder({ directory, computers }: WorldSetup, devices: readonly DeviceSetup[]) {
  const listed = [
    directory.controller,
    ...(directory.otherControllers ?? []).map(({ device }) => device),
    ...computers.map(({ device }) => `dev:${device}`),
  ];
  const rank = ({ name }: DeviceSetup) => listed.indexOf(`dev:${name}`) + 1 || listed.length + 1;
  return devices.toSorted((a, b) => rank(a) - rank(b));
}

function hasStoragePort(device: DeviceSetup): boolean {
  return device.ports.some(({ portKind }) => portKind === 'fc' || portKind === 'scsi');
}

function frameAround(members: readonly { readonly x: number }[]): { x: number; width: number } | null {
  const [first, last] = [members[0], members.at(-1)];
  if (first === undefined || last === undefined) return null;
  return { x: first.x, width: last.x + NODE.width - first.x };
}
