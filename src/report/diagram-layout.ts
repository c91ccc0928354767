import type { Cabling, Link } from './cabling.ts';

type Device = Cabling['devices'][number];
type Side = 'top' | 'bottom';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface DeviceBox extends Point {
  readonly device: Device;
  readonly width: number;
  readonly height: number;
  readonly isComputer: boolean;
}

export interface Wire {
  readonly link: Link;
  readonly points: readonly Point[];
  /** The center of the socket at each end, in the order of the link's ends. */
  readonly sockets: readonly Point[];
}

export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly DeviceBox[];
  readonly wires: readonly Wire[];
}

export const SOCKET = { width: 30, height: 14 } as const;
const SOCKET_PITCH = 33;
const LABEL_WIDTH = 196;
const MIN_WIDTH = 700;
const BAR = { height: 30, gap: 12 } as const;
const COMPUTER = { height: 66, gap: 8, minWidth: 70, maxWidth: 140 } as const;
const LANE_PITCH = 10;

const isComputer = ({ deviceKind }: Device) => deviceKind === 'server' || deviceKind === 'domainController';
const isNetworkDevice = ({ deviceKind }: Device) => deviceKind === 'lanSwitch' || deviceKind === 'hub';
const isFabricDevice = ({ deviceKind }: Device) => deviceKind === 'fcSwitch' || deviceKind === 'fcHub';
const byRackAndName = (a: Device, b: Device) => `${a.rack}${a.name}`.localeCompare(`${b.rack}${b.name}`);

/**
 * Lays out the computers in a row, with each network device as a bar above them and each storage device as a
 * bar below them. Every cable has its own vertical line, so no two cables overlap.
 */
export function layOutDiagram({ devices, links }: Cabling): DiagramLayout {
  const select = (test: (device: Device) => boolean) => devices.filter(test).sort(byRackAndName);
  const computers = select(isComputer);
  const above = select(isNetworkDevice);
  const below = [...select(isFabricDevice), ...select(({ deviceKind }) => deviceKind === 'storageArray')];
  const isIn = (list: readonly Device[], name: string) => list.some((device) => device.name === name);
  const drawn = links.filter(({ ends }) =>
    ends.every(({ device }) => isIn([...computers, ...above, ...below], device)),
  );
  const countComputers = ({ ends }: Link) => ends.filter(({ device }) => isIn(computers, device)).length;
  const sideOf = ({ kind, ends }: Link): Side =>
    kind === 'fc' || kind === 'scsi' || ends.some(({ device }) => isIn(below, device)) ? 'bottom' : 'top';
  const portAt = ({ ends }: Link, name: string) => ends.find(({ device }) => device === name)?.port;
  const linksAt = (name: string, side: Side) =>
    drawn
      .filter((link) => sideOf(link) === side && portAt(link, name) !== undefined)
      .sort((a, b) => (portAt(a, name) || '~').localeCompare(portAt(b, name) || '~'));
  const direct = (side: Side) => drawn.filter((link) => countComputers(link) === 2 && sideOf(link) === side);
  const trunks = drawn.filter((link) => countComputers(link) === 0);

  const available = MIN_WIDTH - LABEL_WIDTH - trunks.length * SOCKET_PITCH;
  const evenWidth = Math.min(COMPUTER.maxWidth, available / computers.length - COMPUTER.gap);
  const rowY = above.length * (BAR.height + BAR.gap) + (direct('top').length + 1) * LANE_PITCH;
  let right = LABEL_WIDTH;
  const row = computers.map((device): DeviceBox => {
    const sockets = Math.max(linksAt(device.name, 'top').length, linksAt(device.name, 'bottom').length);
    const width = Math.max(
      COMPUTER.minWidth,
      evenWidth,
      sockets * SOCKET_PITCH + 4,
      device.name.length * 8 + 8,
    );
    right += width + COMPUTER.gap;
    return {
      device,
      x: right - width - COMPUTER.gap,
      y: rowY,
      width,
      height: COMPUTER.height,
      isComputer: true,
    };
  });
  const width = Math.max(MIN_WIDTH, right + trunks.length * SOCKET_PITCH + 4);
  const belowY = rowY + COMPUTER.height + (direct('bottom').length + 1) * LANE_PITCH + BAR.gap;
  const toBars = (list: readonly Device[], y: number) =>
    list.map((device, index): DeviceBox => {
      const top = y + index * (BAR.height + BAR.gap);
      return { device, x: 0, y: top, width, height: BAR.height, isComputer: false };
    });
  const boxes = [...toBars(above, 0), ...row, ...toBars(below, belowY)];

  const toWire = (link: Link): Wire => {
    const side = sideOf(link);
    const ends = link.ends.flatMap(({ device }) => boxes.find((box) => box.device.name === device) ?? []);
    const onComputer = ends.map((box) =>
      box.isComputer ? findSocket(box, side, linksAt(box.device.name, side), link) : null,
    );
    const x =
      onComputer.find((socket) => socket !== null)?.x ?? right + (trunks.indexOf(link) + 0.5) * SOCKET_PITCH;
    const sockets = ends.map((box, index) => onComputer[index] ?? { x, y: box.y + BAR.height / 2 });
    const lane = (direct(side).indexOf(link) + 1) * LANE_PITCH;
    const y = side === 'top' ? rowY - lane : rowY + COMPUTER.height + lane;
    const bends = lane === 0 ? [] : sockets.map((socket) => ({ x: socket.x, y }));
    return { link, sockets, points: sockets.toSpliced(1, 0, ...bends) };
  };
  const height = Math.max(...boxes.map((box) => box.y + box.height), belowY - BAR.gap);
  return { width, height, boxes, wires: drawn.map(toWire) };
}

/** Returns the position of a link's socket among all the sockets on one edge of a computer. */
function findSocket(box: DeviceBox, side: Side, links: readonly Link[], link: Link): Point {
  return {
    x: box.x + box.width / 2 + (links.indexOf(link) - (links.length - 1) / 2) * SOCKET_PITCH,
    y: side === 'top' ? box.y + SOCKET.height / 2 : box.y + box.height - SOCKET.height / 2,
  };
}
