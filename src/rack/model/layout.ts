import type { DeviceId, PortId } from '#domain';
import type { PortAnchor, RectMm } from './anchor-types.ts';
import { DEVICE_WIDTH, getDeviceAnchors, getPortAnchors, UNIT_HEIGHT } from './device-anchors.ts';
import type { Point } from './geometry.ts';
import { containsRect, getBounds, getCenter } from './geometry.ts';
import type { DeviceView, RackSide, RackViewModel, SingleRackView } from './view-model.ts';

/** Rack dimensions in mm. They must match `drawings/rack.ts`. */
export const rackDimensions = {
  width: 632,
  top: 40,
  base: 26,
  deviceX: 76,
  channelX: 16,
  channelWidth: 46,
  gap: 64,
  /** The distance between racks at different sites. */
  siteGap: 170,
  margin: 34,
  /**
   * Clearance above the racks for the lights. Rooms with several racks also need space for the cable tray.
   */
  ceiling: 52,
  ceilingWithTray: 104,
  /** Height of the floor area below the racks. */
  floor: 46,
  trayY: 62,
} as const;

/** Minimum clearance between cables that hang into an empty unit and the device below, in mm. */
const CABLE_CLEARANCE = 6;

/** A rack's position in the room. `unitsBottom` is the bottom edge of unit 1. */
export interface PlacedRack extends RectMm, SingleRackView {
  readonly unitsTop: number;
  readonly unitsBottom: number;
}

/** A port's position in the room. */
export interface PlacedPort extends RectMm {
  readonly id: PortId;
  readonly device: DeviceId;
  readonly rack: string;
  /** The center of the port. */
  readonly cx: number;
  readonly cy: number;
  /** The y coordinate of the first horizontal cable run below the port, and the space for more runs. */
  readonly laneY: number;
  readonly laneRoom: number;
}

/** A clickable area: the server screen button, the power button, a failed system disk or a tripped breaker. */
export interface ClickableArea extends RectMm {
  readonly device: DeviceId;
  readonly action: 'console' | 'power' | 'systemDisk' | 'breaker';
}

/** A slot's position in the room. */
export interface PlacedPart extends RectMm {
  readonly name: string;
  readonly device: DeviceId;
  readonly isPresent: boolean;
  /** A point at which the part can be grabbed without touching one of its ports. */
  readonly handle: Point;
}

/** The positions of all objects, in room coordinates (mm). */
export interface RoomLayout {
  readonly side: RackSide;
  readonly width: number;
  readonly height: number;
  readonly racks: readonly PlacedRack[];
  readonly devices: ReadonlyMap<DeviceId, RectMm>;
  /** The ports that are visible from this side. */
  readonly ports: ReadonlyMap<PortId, PlacedPort>;
  readonly hits: readonly ClickableArea[];
  /** The slots that are visible from this side, by part name. */
  readonly parts: ReadonlyMap<string, PlacedPart>;
  /** The visible expansion slots, by `<device ID>/<slot number>`. */
  readonly cardSlots: ReadonlyMap<string, RectMm>;
}

/** The result of a hit test. */
export type HitTestResult =
  | { readonly kind: 'port'; readonly port: PortId; readonly device: DeviceId }
  | { readonly kind: ClickableArea['action'] | 'device'; readonly device: DeviceId }
  | { readonly kind: 'part'; readonly part: string; readonly device: DeviceId }
  | { readonly kind: 'cartItem'; readonly item: string }
  | { readonly kind: 'cart'; readonly control: 'title' | 'pager' | 'tray' | null }
  | { readonly kind: 'background' };

/** Arranges the racks side by side and positions their devices, ports and buttons. */
export function layoutRoom(viewModel: RackViewModel, side: RackSide): RoomLayout {
  const m = rackDimensions;
  const tallest = Math.max(1, ...viewModel.racks.map((rack) => rack.units)) * UNIT_HEIGHT;
  const ceiling = viewModel.racks.length > 1 ? m.ceilingWithTray : m.ceiling;
  const floorY = ceiling + m.top + tallest + m.base;
  let right = 0;
  const racks = viewModel.racks.map((rack, index): PlacedRack => {
    const previous = viewModel.racks[index - 1];
    const x = previous === undefined ? m.margin : right + (previous.site === rack.site ? m.gap : m.siteGap);
    right = x + m.width;
    const height = m.top + rack.units * UNIT_HEIGHT + m.base;
    const y = floorY - height;
    return {
      ...rack,
      x,
      y,
      width: m.width,
      height,
      unitsTop: y + m.top,
      unitsBottom: y + m.top + rack.units * UNIT_HEIGHT,
    };
  });
  const devices = new Map<DeviceId, RectMm>();
  const ports = new Map<PortId, PlacedPort>();
  const hits: ClickableArea[] = [];
  const parts = new Map<string, PlacedPart>();
  const cardSlots = new Map<string, RectMm>();
  for (const device of viewModel.devices) {
    const box = deviceBox(device, racks);
    if (box === null) continue;
    devices.set(device.id, box);
    if (side === 'rear') placePorts(device, box, getFreeSpaceBelow(device, viewModel.devices), ports);
    placeHits(device, box, side, hits);
    for (const part of placeParts(device, box, side)) parts.set(part.name, part);
    for (const number of device.slots.keys()) {
      const slot = getDeviceAnchors(device, side).hits[`cardSlot${number + 1}`];
      if (slot !== undefined) cardSlots.set(`${device.id}/${number + 1}`, within(box, slot));
    }
  }
  return {
    side,
    width: Math.max(right, m.margin + m.width) + m.margin,
    height: floorY + m.floor,
    racks,
    devices,
    ports,
    hits,
    parts,
    cardSlots,
  };
}

/**
 * Returns the object at a point in the room. Ports are enlarged by `reach` to make them easier to hit, but by
 * no more than `reachOnParts` where they would cover a part.
 */
export function hitTest(
  layout: RoomLayout,
  x: number,
  y: number,
  reach = 3,
  reachOnParts = reach,
): HitTestResult {
  const part = [...layout.parts.values()].find((area) => containsPoint(area, x, y, 0));
  const port = nearestPort(layout, x, y, part === undefined ? reach : Math.min(reach, reachOnParts));
  if (port !== null) return { kind: 'port', port: port.id, device: port.device };
  if (part !== undefined) return { kind: 'part', part: part.name, device: part.device };
  const button = layout.hits.find((hit) => containsPoint(hit, x, y, 0));
  if (button !== undefined) return { kind: button.action, device: button.device };
  for (const [device, box] of layout.devices)
    if (containsPoint(box, x, y, 0)) return { kind: 'device', device };
  return { kind: 'background' };
}

export function findClickableArea(
  layout: RoomLayout,
  device: DeviceId,
  action: ClickableArea['action'],
): ClickableArea | undefined {
  return layout.hits.find((hit) => hit.device === device && hit.action === action);
}

/** Returns the area of a device's name and status, or undefined if the visible side has no name plate. */
export function getNamePlateArea(layout: RoomLayout, device: DeviceView): RectMm | undefined {
  const box = layout.devices.get(device.id);
  const { name, status } = getDeviceAnchors(device, layout.side).slots;
  return box && name && within(box, getBounds([name, status ?? name]));
}

function nearestPort(layout: RoomLayout, x: number, y: number, reach: number): PlacedPort | null {
  let best: PlacedPort | null = null;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const port of layout.ports.values()) {
    if (!containsPoint(port, x, y, reach)) continue;
    const distance = (port.cx - x) ** 2 + (port.cy - y) ** 2;
    if (distance < bestDistance) {
      best = port;
      bestDistance = distance;
    }
  }
  return best;
}

function containsPoint(box: RectMm, x: number, y: number, reach: number): boolean {
  return (
    x >= box.x - reach &&
    x <= box.x + box.width + reach &&
    y >= box.y - reach &&
    y <= box.y + box.height + reach
  );
}

function deviceBox(device: DeviceView, racks: readonly PlacedRack[]): RectMm | null {
  const rack = racks.find((each) => each.id === device.rack);
  if (rack === undefined) return null;
  return {
    x: rack.x + rackDimensions.deviceX,
    y: rack.unitsBottom - (device.unit - 1 + device.heightUnits) * UNIT_HEIGHT,
    width: DEVICE_WIDTH,
    height: device.heightUnits * UNIT_HEIGHT - 1,
  };
}

/** Returns the height of the empty units directly below a device, in mm. */
function getFreeSpaceBelow(device: DeviceView, devices: readonly DeviceView[]): number {
  const tops = devices
    .filter((other) => other.rack === device.rack && other.unit < device.unit)
    .map((other) => other.unit + other.heightUnits);
  return (device.unit - Math.max(1, ...tops)) * UNIT_HEIGHT;
}

function placePorts(device: DeviceView, box: RectMm, free: number, ports: Map<PortId, PlacedPort>): void {
  const sockets = getPortAnchors(device);
  for (const port of device.ports) {
    const socket = sockets[port.key];
    if (socket === undefined || (port.isRemoved && port.cable === null)) continue;
    const x = box.x + socket.x;
    // The plug of a removed part lies at the bottom of the empty slot.
    const y = box.y + (port.isRemoved ? Math.max(socket.y, socket.laneY - socket.height - 1) : socket.y);
    ports.set(port.id, {
      id: port.id,
      device: device.id,
      rack: device.rack,
      x,
      y,
      width: socket.width,
      height: socket.height,
      cx: x + socket.width / 2,
      cy: y + socket.height / 2,
      laneY: box.y + socket.laneY,
      laneRoom: socket.laneRoom + (isLowest(socket, box) ? Math.max(0, free - CABLE_CLEARANCE) : 0),
    });
  }
}

/** Whether the port's cables run along the device's bottom edge and can hang into an empty unit below. */
function isLowest(socket: PortAnchor, box: RectMm): boolean {
  return socket.laneY + socket.laneRoom > box.height - 6;
}

const within = (box: RectMm, area: RectMm): RectMm => ({ ...area, x: box.x + area.x, y: box.y + area.y });

function placeHits(device: DeviceView, box: RectMm, side: RackSide, hits: ClickableArea[]): void {
  const anchors = getDeviceAnchors(device, side).hits;
  for (const [action, isActive] of [
    ['console', device.hasConsole],
    ['power', device.hasPowerButton],
    ['systemDisk', device.systemDisk === 'dead'],
    ['breaker', device.status === 'tripped'],
  ] as const) {
    const area = anchors[action];
    if (isActive && area !== undefined) hits.push({ ...within(box, area), device: device.id, action });
  }
}

function placeParts(device: DeviceView, box: RectMm, side: RackSide): readonly PlacedPart[] {
  const anchors = getDeviceAnchors(device, side);
  return device.parts.flatMap(({ name, slot, isPresent }) => {
    const anchor = anchors.parts[slot];
    if (anchor === undefined) return [];
    const area = within(box, anchor);
    const hasPort = Object.values(anchors.ports).some((port) => containsRect(anchor, port));
    const handle = hasPort ? { x: area.x + Math.min(area.width / 2, 24), y: area.y + 4 } : getCenter(area);
    return [{ ...area, name, device: device.id, isPresent, handle }];
  });
}
