import {
  type DrawableDevice,
  getDeviceDrawing,
  getDeviceDrawingKey,
  getRoomFixtureDrawing,
  type RackSide,
  type RoomFixtureName,
  type SvgDrawing,
} from '#rack/model';
import { compileDrawing, type PaintFunction } from './drawing-painter.ts';

type Context = CanvasRenderingContext2D;

/** Compiled drawings by name, shared by all scenes. */
const painters = new Map<string, PaintFunction>();

/** Draws a room fixture with its top-left corner at (x, y), in mm. */
export function paintRoomFixture(context: Context, name: RoomFixtureName, x: number, y: number): void {
  drawAt(context, fixturePainter(name), x, y);
}

/** Draws one side of a device with its top-left corner at (x, y), in mm. */
export function paintDeviceDrawing(
  context: Context,
  device: DrawableDevice,
  side: RackSide,
  x: number,
  y: number,
): void {
  drawAt(context, devicePainter(device, side), x, y);
}

/** Runs a painter at (x, y). It draws vectors, because a cached bitmap would blur between whole pixels. */
function drawAt(context: Context, paint: PaintFunction, x: number, y: number): void {
  context.translate(x, y);
  paint(context);
  context.translate(-x, -y);
}

const fixturePainter = (name: RoomFixtureName): PaintFunction =>
  getOrCompile(name, () => getRoomFixtureDrawing(name));

function devicePainter(device: DrawableDevice, side: RackSide): PaintFunction {
  const key = getDeviceDrawingKey(device);
  return getOrCompile(`${key}-${side}`, () => getDeviceDrawing(key, side));
}

function getOrCompile(name: string, drawing: () => SvgDrawing | undefined): PaintFunction {
  const cached = painters.get(name);
  if (cached !== undefined) return cached;
  const drawn = drawing();
  const painter = drawn === undefined ? () => {} : compileDrawing(drawn);
  painters.set(name, painter);
  return painter;
}
