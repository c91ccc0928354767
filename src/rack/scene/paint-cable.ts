import { type CableKind, cableThickness, type PlacedPort, type Point } from '#rack/model';
import { cableColors } from './colors.ts';

type Context = CanvasRenderingContext2D;

/** A port's center and size. */
type PortBounds = Pick<PlacedPort, 'cx' | 'cy' | 'width' | 'height'>;

/**
 * Paints a run of a cable. Its jacket follows `overlapping`, which continues into the adjacent runs and so covers
 * the shadow that falls on them.
 */
export function paintCable(
  context: Context,
  kind: CableKind,
  points: readonly Point[],
  overlapping: readonly Point[],
  isHighlighted: boolean,
): void {
  const { dark, body, gloss } = cableColors[kind];
  const thickness = cableThickness[kind];
  const [own, jacket] = [tracePath(points), tracePath(overlapping)];
  context.lineJoin = 'round';
  if (isHighlighted) {
    stroke(context, own, 'rgba(63,182,255,0.4)', thickness + 11, 0, 0);
    stroke(context, jacket, '#ffffff', thickness + 5, 0, 0);
  } else {
    stroke(context, own, 'rgba(0,0,0,0.16)', thickness + 5, 2.2, 5);
    stroke(context, own, 'rgba(0,0,0,0.34)', thickness + 2, 1.2, 3);
  }
  stroke(context, jacket, dark, thickness, 0, 0);
  stroke(context, jacket, body, thickness - 1.6, -0.3, -0.3);
  stroke(context, jacket, `${gloss}bf`, thickness * 0.2, -thickness * 0.16, -thickness * 0.2);
}

/** Paints a plug in a port. Its shape depends on the cable type. */
export function paintPlug(context: Context, port: PortBounds, kind: CableKind): void {
  const colors = cableColors[kind];
  const { cx, cy, width, height } = port;
  context.fillStyle = 'rgba(0,0,0,0.45)';
  roundRect(context, cx - width * 0.36, cy - height * 0.34, width * 0.72, height * 0.95, 2);
  if (kind === 'lan' || kind === 'crossover')
    paintModularPlug(context, port, colors.body, colors.gloss, colors.dark);
  else if (kind === 'fc') paintFibrePlug(context, port, colors.body, colors.gloss, colors.dark);
  else paintBlockPlug(context, port, colors.body, colors.gloss, colors.dark);
}

/** Paints an RJ-45 plug with a clear tip, a latch and a colored boot. */
function paintModularPlug(
  context: Context,
  port: PortBounds,
  body: string,
  gloss: string,
  dark: string,
): void {
  const { cx, cy, width, height } = port;
  const w = width * 0.62;
  context.fillStyle = '#cfdbe4';
  roundRect(context, cx - w / 2, cy - height * 0.36, w, height * 0.44, 1);
  context.fillStyle = 'rgba(20,30,40,0.35)';
  for (let pin = 0; pin < 4; pin += 1)
    context.fillRect(cx - w * 0.36 + pin * w * 0.21, cy - height * 0.34, w * 0.07, height * 0.2);
  context.fillStyle = dark;
  roundRect(context, cx - w / 2 - 0.5, cy - height * 0.02, w + 1, height * 0.6, 1.6);
  context.fillStyle = body;
  roundRect(context, cx - w / 2, cy - height * 0.02, w, height * 0.54, 1.4);
  context.fillStyle = gloss;
  context.fillRect(cx - w / 2 + 1, cy, w - 2, 0.9);
  context.fillStyle = dark;
  context.fillRect(cx - w * 0.2, cy + height * 0.1, w * 0.4, height * 0.3);
}

/** Paints a duplex fiber plug with two ferrules joined by a clip. */
function paintFibrePlug(context: Context, port: PortBounds, body: string, gloss: string, dark: string): void {
  const { cx, cy, width, height } = port;
  for (const part of [-0.2, 0.2]) {
    const x = cx + width * part;
    const w = width * 0.28;
    context.fillStyle = dark;
    roundRect(context, x - w / 2 - 0.4, cy - height * 0.36, w + 0.8, height * 0.94, 1.2);
    context.fillStyle = body;
    roundRect(context, x - w / 2, cy - height * 0.36, w, height * 0.86, 1);
    context.fillStyle = gloss;
    context.fillRect(x - w * 0.3, cy - height * 0.32, w * 0.16, height * 0.7);
  }
  context.fillStyle = dark;
  roundRect(context, cx - width * 0.3, cy - height * 0.06, width * 0.6, height * 0.2, 0.8);
}

/** Paints a molded power or SCSI plug with grip ribs. */
function paintBlockPlug(context: Context, port: PortBounds, body: string, gloss: string, dark: string): void {
  const { cx, cy, width, height } = port;
  const w = width * 0.74;
  context.fillStyle = dark;
  roundRect(context, cx - w / 2 - 0.6, cy - height * 0.36, w + 1.2, height * 0.96, 2.2);
  context.fillStyle = body;
  roundRect(context, cx - w / 2, cy - height * 0.36, w, height * 0.86, 2);
  context.fillStyle = gloss;
  context.globalAlpha = 0.6;
  context.fillRect(cx - w / 2 + 1.4, cy - height * 0.33, w - 2.8, 0.9);
  context.globalAlpha = 1;
  context.fillStyle = dark;
  for (let rib = 0; rib < 3; rib += 1)
    context.fillRect(cx - w * 0.3, cy - height * 0.08 + rib * height * 0.16, w * 0.6, height * 0.06);
}

function stroke(context: Context, path: Path2D, style: string, width: number, dx: number, dy: number): void {
  context.strokeStyle = style;
  context.lineWidth = width;
  context.save();
  context.translate(dx, dy);
  context.stroke(path);
  context.restore();
}

function tracePath(points: readonly Point[]): Path2D {
  const path = new Path2D();
  for (const { x, y } of points) path.lineTo(x, y);
  return path;
}

function roundRect(
  context: Context,
  x: number,
  y: number,
  width: number,
  height: number,
  radius: number,
): void {
  context.beginPath();
  context.roundRect(x, y, width, height, radius);
  context.fill();
}
