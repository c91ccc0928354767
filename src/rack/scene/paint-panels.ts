import type { BayGroup, DeviceView, PowerDisplay, RectMm } from '#rack/model';
import { drawFittedText } from './paint-text.ts';
import type { RackTranslator } from './rack-text.ts';

type Context = CanvasRenderingContext2D;

/** A display lower than this, in mm, has one line. */
const TWO_LINES = 26;

/** Paints the display of a feed, PDU or UPS. It turns amber during an overload and on battery. */
export function paintPowerDisplay(
  context: Context,
  { status }: DeviceView,
  { watts, loadPercent, runtimeMinutes }: PowerDisplay,
  box: RectMm,
  zoom: number,
  text: RackTranslator,
): void {
  const isAlarm = status === 'onBattery' || status === 'overloaded';
  const color = isAlarm ? '#ffc857' : '#6dffae';
  context.fillStyle = isAlarm ? 'rgba(255,150,20,0.36)' : 'rgba(70,255,150,0.1)';
  context.fillRect(box.x - 4, box.y - 2, box.width + 8, box.height + 4);
  const load =
    loadPercent === null ? text('lcd.watts', { watts }) : text('lcd.load', { watts, percent: loadPercent });
  const lines =
    runtimeMinutes === null || box.height < TWO_LINES
      ? [load]
      : [load, text('lcd.runtime', { minutes: runtimeMinutes })];
  const height = box.height / lines.length;
  for (const [index, line] of lines.entries())
    drawFittedText(context, line, { ...box, y: box.y + index * height, height }, color, zoom, 600, 17);
}

/** Paints a tripped breaker, whose rocker has moved to its other position. */
export function paintTrippedBreaker(context: Context, { x, y, width, height }: RectMm): void {
  context.fillStyle = '#07090b';
  context.fillRect(x + 2, y + 2, width - 4, height - 4);
  context.fillStyle = '#f4f9fc';
  context.fillRect(x + 3, y + height / 2, width - 6, height / 2 - 3);
  context.strokeStyle = '#ff9d1c';
  context.lineWidth = 2;
  context.strokeRect(x, y, width, height);
}

/** Numbers the drive bays, and brackets each RAID set under its name. `areas` holds the areas of the slots. */
export function paintBayLabels(
  context: Context,
  groups: readonly BayGroup[],
  areas: Readonly<Record<string, RectMm>>,
  zoom: number,
  text: RackTranslator,
): void {
  for (const { bays, level, letter } of groups) {
    const name = level === null ? text('bays.spare') : `${letter === '' ? '' : `${letter}: `}RAID ${level}`;
    const placed = bays.flatMap((number) => {
      const area = areas[`bay${number}`];
      return area === undefined ? [] : [{ ...area, number }];
    });
    for (const { x, y, number } of placed)
      drawFittedText(
        context,
        String(number),
        { x: x + 17, y: y + 1, width: 26, height: 16 },
        '#f4f9fc',
        zoom,
        600,
        13,
      );
    for (const y of new Set(placed.map((bay) => bay.y))) {
      const row = placed.filter((bay) => bay.y === y);
      const x = Math.min(...row.map((bay) => bay.x));
      const width = Math.max(...row.map((bay) => bay.x + bay.width)) - x - 2;
      context.fillStyle = '#dbe5ec';
      context.fillRect(x + 1, y - 2.6, width, 1.3);
      drawFittedText(context, name, { x: x + 1, y: y - 15.5, width, height: 14 }, '#ffffff', zoom, 600, 11.5);
    }
  }
}
