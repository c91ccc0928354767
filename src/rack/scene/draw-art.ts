import {
  type DrawableDevice,
  extractPart,
  getDeviceDrawing,
  getDeviceDrawingKey,
  getRoomFixtureDrawing,
  type RackSide,
  type RoomFixtureName,
  type SvgDrawing,
  withoutParts,
} from '#rack/model';
import { compileDrawing, type PaintFunction } from './drawing-painter.ts';

type Context = CanvasRenderingContext2D;

/** Compiled drawings by name, shared by all scenes. */
const painters = new Map<string, PaintFunction>();

/** Draws a room fixture with its top-left corner at (x, y), in mm. */
export function paintRoomFixture(context: Context, name: RoomFixtureName, x: number, y: number): void {
  drawAt(context, fixturePainter(name), x, y);
}

/** Draws one side of a device with its top-left corner at (x, y), in mm. `emptySlots` hold no parts. */
export function paintDeviceDrawing(
  context: Context,
  device: DrawableDevice,
  side: RackSide,
  x: number,
  y: number,
  emptySlots: readonly string[] = [],
): void {
  drawAt(
    context,
    devicePainter(device, side, `without ${emptySlots}`, (whole) => withoutParts(whole, emptySlots)),
    x,
    y,
  );
}

/** Draws only the part in one slot. (x, y) is the top-left corner of its device. */
export function paintPartDrawing(
  context: Context,
  device: DrawableDevice,
  side: RackSide,
  slot: string,
  x: number,
  y: number,
): void {
  drawAt(
    context,
    devicePainter(device, side, slot, (whole) => extractPart(whole, slot)),
    x,
    y,
  );
}

/** Runs a painter at (x, y). */
function drawAt(context: Context, paint: PaintFunction, x: number, y: number): void {
  context.translate(x, y);
  paint(context);
  context.translate(-x, -y);
}

const fixturePainter = (name: RoomFixtureName): PaintFunction =>
  getOrCompile(name, () => getRoomFixtureDrawing(name));

function devicePainter(
  device: DrawableDevice,
  side: RackSide,
  variant: string,
  select: (whole: SvgDrawing) => SvgDrawing,
): PaintFunction {
  const key = getDeviceDrawingKey(device);
  return getOrCompile(`${key} ${side} ${variant}`, () => {
    const whole = getDeviceDrawing(key, side);
    return whole && select(whole);
  });
}

function getOrCompile(name: string, drawing: () => SvgDrawing | undefined): PaintFunction {
  const cached = painters.get(name);
  if (cached !== undefined) return cached;
  const drawn = drawing();
  const painter = drawn === undefined ? () => {} : compileDrawing(drawn);
  painters.set(name, painter);
  return painter;
}
