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

/** Selects the links between drawn devices, and groups them by where they run. */
function indexLinks(links: readonly Link[], devices: Readonly<Record<Side | 'row', readonly Device[]>>) {
  const places = new Map(
    Object.entries(devices).flatMap(([place, list]) => list.map(({ name }) => [name, place] as const)),
  );
  const countEnds = ({ ends }: Link, place: keyof typeof devices) =>
    ends.filter(({ device }) => places.get(device) === place).length;
  const sideOf = (link: Link): Side =>
    link.kind === 'fc' || link.kind === 'scsi' || countEnds(link, 'bottom') > 0 ? 'bottom' : 'top';
  const drawn = links.filter(({ ends }) => ends.every(({ device }) => places.has(device)));
  const sockets = drawn
    .flatMap((link) => link.ends.map((end) => ({ ...end, link })))
    .sort((a, b) => (a.port || '~').localeCompare(b.port || '~'));
  const linksByEdge = new Map<string, readonly Link[]>();
  const linksAt = (name: string, side: Side) => linksByEdge.get(`${name} ${side}`) ?? [];
  for (const { device, link } of sockets)
    linksByEdge.set(`${device} ${sideOf(link)}`, [...linksAt(device, sideOf(link)), link]);
  const listDirect = (side: Side) =>
    drawn.filter((link) => countEnds(link, 'row') === 2 && sideOf(link) === side);
  return {
    drawn,
    sideOf,
    /** Lists the links on one edge of a device, by port. */
    linksAt,
    /** The links between two computers. */
    direct: { top: listDirect('top'), bottom: listDirect('bottom') },
    /** The links that reach no computer. */
    trunks: drawn.filter((link) => countEnds(link, 'row') === 0),
  };
}

/**
 * Lays out the computers in a row, with each network device as a bar above them and each storage device as a
 * bar below them. Every cable has its own vertical line, so no two cables overlap.
 */
export function layOutDiagram({ devices, links }: Cabling): DiagramLayout {
  const select = (test: (device: Device) => boolean) => devices.filter(test).sort(byRackAndName);
  const computers = select(isComputer);
  const above = select(isNetworkDevice);
  const below = [...select(isFabricDevice), ...select(({ deviceKind }) => deviceKind === 'storageArray')];
  const { drawn, sideOf, linksAt, direct, trunks } = indexLinks(links, {
    top: above,
    row: computers,
    bottom: below,
  });

  const available = MIN_WIDTH - LABEL_WIDTH - trunks.length * SOCKET_PITCH;
  const evenWidth = Math.min(COMPUTER.maxWidth, available / computers.length - COMPUTER.gap);
  const rowY = above.length * (BAR.height + BAR.gap) + (direct.top.length + 1) * LANE_PITCH;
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
  const belowY = rowY + COMPUTER.height + (direct.bottom.length + 1) * LANE_PITCH + BAR.gap;
  const toBars = (list: readonly Device[], y: number) =>
    list.map((device, index): DeviceBox => {
      const top = y + index * (BAR.height + BAR.gap);
      return { device, x: 0, y: top, width, height: BAR.height, isComputer: false };
    });
  const boxes = [...toBars(above, 0), ...row, ...toBars(below, belowY)];
  const boxByName = new Map(boxes.map((box) => [box.device.name, box]));

  const toWire = (link: Link): Wire => {
    const side = sideOf(link);
    const ends = link.ends.flatMap(({ device }) => boxByName.get(device) ?? []);
    const onComputer = ends.map((box) =>
      box.isComputer ? findSocket(box, side, linksAt(box.device.name, side), link) : null,
    );
    const x =
      onComputer.find((socket) => socket !== null)?.x ?? right + (trunks.indexOf(link) + 0.5) * SOCKET_PITCH;
    const sockets = ends.map((box, index) => onComputer[index] ?? { x, y: box.y + BAR.height / 2 });
    const lane = (direct[side].indexOf(link) + 1) * LANE_PITCH;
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
