import {
  artKeyOf,
  type Drawing,
  type DrawnDevice,
  deviceDrawing,
  type RackSide,
  type RoomDrawing,
  roomDrawing,
  roomDrawings,
} from '#rack/model';
import { type Painter, painterOf } from './drawing-painter.ts';

export { openSheets } from './room-sheets.ts';

type Context = CanvasRenderingContext2D;

/** Compiled drawings by name, shared by all scenes. */
const painters = new Map<string, Painter>();

/** Draws a room fixture with its top-left corner at (x, y), in mm. */
export function drawPart(context: Context, name: RoomDrawing, x: number, y: number): void {
  drawAt(context, partPainter(name), x, y);
}

/** Draws one side of a device with its top-left corner at (x, y), in mm. */
export function drawDevice(
  context: Context,
  device: DrawnDevice,
  side: RackSide,
  x: number,
  y: number,
): void {
  drawAt(context, devicePainter(device, side), x, y);
}

/** Precompiles the drawings for these devices. It can run before the rest of the application has loaded. */
export function prepareDrawings(devices: readonly DrawnDevice[]): void {
  for (const name of roomDrawings) partPainter(name);
  for (const device of devices) devicePainter(device, 'rear');
}

/** Always draws vectors, because a cached bitmap would blur unless it was aligned to whole pixels. */
function drawAt(context: Context, paint: Painter, x: number, y: number): void {
  context.translate(x, y);
  paint(context);
  context.translate(-x, -y);
}

const partPainter = (name: RoomDrawing): Painter => once(name, () => roomDrawing(name));

function devicePainter(device: DrawnDevice, side: RackSide): Painter {
  const key = artKeyOf(device);
  return once(`${key}-${side}`, () => deviceDrawing(key, side));
}

function once(name: string, drawing: () => Drawing | undefined): Painter {
  const known = painters.get(name);
  if (known !== undefined) return known;
  const drawn = drawing();
  const painter = drawn === undefined ? () => {} : painterOf(drawn);
  painters.set(name, painter);
  return painter;
}
