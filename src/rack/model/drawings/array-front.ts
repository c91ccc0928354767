import {
  DEVICE_WIDTH,
  drawChassis,
  drawRaisedPanel,
  drawRecessedPanel,
  drawVents,
  GRAPHITE,
  getCommonSvgDefs,
  RACK_UNIT_MM,
} from './metal.ts';
import { drawDynamicTextAnchor, drawLed, drawNamePlate, hitArea } from './parts.ts';
import { drawRemovable } from './removable.ts';
import { circle, createDrawing, path, rect, type ShapeTree, type SvgDrawing } from './svg.ts';

const BAYS = { count: 14, perRow: 7, width: 47, height: 47 };

/**
 * Draws the front of a storage array, with two rows of seven bays and space for a label above each row. If the
 * array has `drives` physical drives, they come first, followed by one bay for each of its `otherDisks`.
 * Otherwise every bay can stand for a whole disk.
 */
export function drawStorageArrayFront([
  drives = '0',
  otherDisks = `${BAYS.count}`,
]: readonly string[]): SvgDrawing {
  const { count, perRow, width, height } = BAYS;
  const bays = Array.from({ length: count }, (_, index) => {
    const [x, y] = [24 + (index % perRow) * 50, 16 + Math.floor(index / perRow) * 63];
    const [slot, disk] = [`bay${index + 1}`, index + 1 - Number(drives)];
    if (disk <= 0) return drawRemovable(slot, [x, y, width, height], drawDrive(slot, x, y, '#9b3550'));
    if (disk > Number(otherDisks))
      return [drawRecessedPanel(x, y, width, height, '#39444d'), drawVents(x + 6, y + 8, 35, 31, 'slots')];
    return [
      drawDrive(`disk${disk}`, x, y, '#4c5963'),
      drawDynamicTextAnchor(`disk${disk}`, x + 15, y + 3, 29, 12),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM * 3 - 1, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(3),
    bays,
    drawNamePlate(382, 9, 78, 52, false),
    drawRecessedPanel(382, 70, 48, 50),
    drawVents(385, 74, 42, 42, 'slots'),
    circle(446, 95, 12, { fill: '#000000', 'fill-opacity': 0.5 }),
    circle(446, 94, 11, { fill: 'url(#hub)', stroke: '#8a98a3', 'stroke-width': 1 }),
    path('M446 89.4v4.4M442.9 91.1a4.4 4.4 0 1 0 6.2 0', {
      fill: 'none',
      stroke: '#d7e3ea',
      'stroke-width': 1.5,
      'stroke-linecap': 'round',
    }),
    hitArea('power', 433, 81, 26, 26),
  ]);
}

/** Draws a drive in its carrier. A burgundy latch marks a hot-swap part. */
function drawDrive(led: string, x: number, y: number, latchColor: string): ShapeTree {
  return [
    drawRaisedPanel(x, y, BAYS.width, BAYS.height),
    rect(x + 4, y + 17, 39, 18, { rx: 2, fill: '#12171b', stroke: '#5a6771', 'stroke-width': 0.7 }),
    rect(x + 4, y + 38, 39, 5, { rx: 2.4, fill: latchColor }),
    drawLed(led, x + 8.5, y + 9, 3),
  ];
}
