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
import {
  drawFibreChannelPort,
  drawLabelAnchor,
  drawLed,
  drawNamePlate,
  drawPowerSupply,
  drawRj45Port,
  drawScsiPort,
  type HorizontalCableStrip,
  hitArea,
} from './parts.ts';
import { drawRemovable } from './removable.ts';
import { circle, createDrawing, line, rect, type ShapeTree, type SvgDrawing } from './svg.ts';

const HEIGHT_2U = RACK_UNIT_MM * 2 - 1;
const LANE: HorizontalCableStrip = { y: 69.5, room: 13 };
const SLOT = { x: 222, pitch: 51, width: 48, y: 8, height: 56 } as const;

export const PCI_SLOT_COUNT = 3;

/**
 * Draws the rear of a 2U server with two power supplies, an onboard network adapter and PCI slots. `slots`
 * contains each card's port name, or an empty string for a slot with a blanking plate.
 */
export function drawPciServerRear(slots: readonly string[]): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, HEIGHT_2U, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(2),
    drawPowerSupply('psu1', 22, 6, 62, LANE),
    drawPowerSupply('psu2', 97, 6, 62, LANE),
    drawRecessedPanel(174, 8, 44, 56, '#2c353d'),
    drawRemovable(
      'nic1',
      [177, 9, 38, 54],
      [drawRaisedPanel(177, 9, 38, 54), networkSocket('nic1', 182, 28)],
    ),
    ...Array.from({ length: PCI_SLOT_COUNT }, (_, index) => slotContents(slots[index] ?? '', index)),
    drawNamePlate(382, 6, 78, 58, true),
    drawVents(174, 69, 200, 13),
    line(20, RACK_UNIT_MM * 2 - 7, DEVICE_WIDTH - 20, RACK_UNIT_MM * 2 - 7, '#ffffff', 0.7, 0.06),
  ]);
}

function slotContents(key: string, index: number): ShapeTree {
  const x = SLOT.x + index * SLOT.pitch;
  const area = [x, SLOT.y, SLOT.width, SLOT.height] as const;
  const plate = [drawRaisedPanel(...area), screw(x + SLOT.width - 5, SLOT.y + 5)];
  const contents = key === '' ? [plate, blankingPlate(x)] : drawRemovable(key, area, [plate, card(key, x)]);
  return [contents, hitArea(`cardSlot${index + 1}`, ...area)];
}

function card(key: string, x: number): ShapeTree {
  if (key.startsWith('scsi')) return scsiCard(key, x);
  return key.startsWith('hba') ? fibreCard(key, x) : networkSocket(key, x + 10, 28);
}

function networkSocket(key: string, x: number, width: number): readonly ShapeTree[] {
  return [
    drawLabelAnchor(key, x + width / 2, 15.6, 10.4),
    drawLed(`link-${key}`, x + 5.5, 26.6, 2.9),
    drawLed(`act-${key}`, x + 22.5, 26.6, 2.9),
    drawRj45Port(key, x, 33, width, 24, LANE),
  ];
}

function scsiCard(key: string, x: number): ShapeTree {
  return [
    drawLabelAnchor(key, x + 22, 15.6, 7),
    drawLed(`link-${key}`, x + 24, 26.6, 2.9),
    drawScsiPort(key, x + 3, 34, 42, 17, LANE),
  ];
}

function fibreCard(key: string, x: number): ShapeTree {
  return [
    drawLabelAnchor(key, x + 22, 15.6, 10.4),
    drawLed(`link-${key}`, x + 16, 26.6, 2.9),
    drawLed(`act-${key}`, x + 32, 26.6, 2.9),
    drawFibreChannelPort(key, x + 10, 34, 28, 19, LANE),
  ];
}

/** Draws the grooved blanking plate that covers an empty slot. */
function blankingPlate(x: number): ShapeTree {
  return [
    rect(x + 7, SLOT.y + 14, SLOT.width - 14, SLOT.height - 24, {
      rx: 2,
      fill: '#20272d',
      stroke: '#4a555e',
      'stroke-width': 0.7,
    }),
    line(x + 13, SLOT.y + 32, x + SLOT.width - 13, SLOT.y + 32, '#000000', 1.2, 0.6),
  ];
}

function screw(cx: number, cy: number): ShapeTree {
  return circle(cx, cy, 2.6, { fill: 'url(#screw)' });
}
