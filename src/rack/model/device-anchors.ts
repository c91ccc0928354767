import type { DrawingAnchors, PortAnchor } from './anchor-types.ts';
import { buildDrawingKey, getModelAnchors, getModelHeightUnits } from './drawings/drawings.ts';
import type { DeviceView, RackSide } from './view-model.ts';

/** Width of every device drawing, in mm. */
export const DEVICE_WIDTH = 480;
/** Height of a rack unit, in mm. */
export const UNIT_HEIGHT = 44;

/** The device properties that determine which drawing is used. */
export type DrawableDevice = Pick<DeviceView, 'model' | 'heightUnits'> &
  Partial<Pick<DeviceView, 'slots' | 'bayCount' | 'disks'>>;

/** Returns the device's drawing key. A model without a drawing uses a plain box of the same height. */
export function getDeviceDrawingKey(device: DrawableDevice): string {
  const { model, slots = [], bayCount = 0, disks = [] } = device;
  if (getModelHeightUnits(model) !== undefined)
    return buildDrawingKey(model, bayCount > 0 ? [bayCount, disks.length].map(String) : slots);
  return `plain-${Math.min(3, Math.max(1, device.heightUnits))}u`;
}

/** Returns the anchors on one side of the device's drawing. */
export function getDeviceAnchors(device: DrawableDevice, side: RackSide): DrawingAnchors {
  return (
    getModelAnchors(getDeviceDrawingKey(device), side) ?? {
      ports: {},
      leds: {},
      labels: {},
      slots: {},
      hits: {},
      parts: {},
    }
  );
}

/**
 * Returns the port positions on the rear of a device. Ports that have no anchor are placed in the plain box's
 * empty strip, so a device can be cabled even if it has more ports than its drawing.
 */
export function getPortAnchors(device: DeviceView): Readonly<Record<string, PortAnchor>> {
  const { ports } = getDeviceAnchors(device, 'rear');
  const missing = device.ports.filter((port) => ports[port.key] === undefined);
  if (missing.length === 0) return ports;
  const pitch = Math.min(36, 300 / missing.length);
  const bottom = device.heightUnits * UNIT_HEIGHT;
  const extra = missing.map((port, index): [string, PortAnchor] => [
    port.key,
    {
      x: 116 + index * pitch,
      y: bottom - 33,
      width: Math.min(24, pitch - 3),
      height: 18,
      portKind: port.portKind,
      laneY: bottom - 8.5,
      laneRoom: 4,
    },
  ]);
  return { ...ports, ...Object.fromEntries(extra) };
}
