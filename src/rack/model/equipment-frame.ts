import type { RectMm } from './anchor-types.ts';
import type { RoomLayout } from './layout.ts';
import type { RackViewModel } from './view-model.ts';

/** The space below the lowest device, in which its cables turn, in mm. */
const CABLE_SPACE = 18;
/** The height of the cable tray above a row of racks, in mm. */
const TRAY_SPACE = 64;

/** Returns the area that the camera's overview shows: the equipment, and the free units if more can be added. */
export function getEquipmentFrame(
  { cart }: RackViewModel,
  { racks, devices, width, height }: RoomLayout,
): RectMm {
  if (racks.length === 0) return { x: 0, y: 0, width, height };
  const canGrow = devices.size === 0 || cart?.items.some(({ picture }) => 'model' in picture) === true;
  const top = Math.max(0, Math.min(...racks.map(({ y }) => y)) - (racks.length > 1 ? TRAY_SPACE : 0));
  const bottoms = canGrow
    ? racks.map(({ unitsBottom }) => unitsBottom)
    : [...devices.values()].map((box) => box.y + box.height);
  return { x: 0, y: top, width, height: Math.max(...bottoms) + CABLE_SPACE - top };
}
