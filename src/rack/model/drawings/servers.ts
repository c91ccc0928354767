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
  drawDynamicTextAnchor,
  drawFibreChannelPort,
  drawLabelAnchor,
  drawLed,
  drawNamePlate,
  drawPowerSupply,
  drawRj45Port,
  drawRj45PortWithLeds,
  drawScsiPort,
  type HorizontalCableStrip,
  hitArea,
} from './parts.ts';
import { drawRemovable } from './removable.ts';
import { circle, createDrawing, line, path, rect, type ShapeTree, type SvgDrawing } from './svg.ts';

const HEIGHT_2U = RACK_UNIT_MM * 2 - 1;
/** The cable lane in the empty strip along the bottom edge of a 2U device, in mm. */
const LANE_2U = { y: 69.5, room: 13 };

/** Draws the rear of a 2U server, with two power supplies, its network adapters and any storage adapters. */
export function drawServerRear(storage: 'fc' | 'scsi' | 'none', hasThirdAdapter = false): SvgDrawing {
  const adapters = {
    none: () => [drawVents(292, 10, 78, 52, 'slots')],
    fc: () => [card(290, 'hba1'), card(334, 'hba2')],
    scsi: () => [
      drawRemovable(
        'scsi1',
        [290, 8, 80, 56],
        [
          drawRaisedPanel(290, 8, 80, 56),
          drawLabelAnchor('scsi1', 330, 16, 10),
          drawLed('link-scsi1', 330, 26),
          drawScsiPort('scsi1', 302, 34, 56, 18, LANE_2U),
        ],
      ),
    ],
  }[storage]();
  return createDrawing(DEVICE_WIDTH, HEIGHT_2U, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(2),
    drawPowerSupply('psu1', 22, 6, 62, LANE_2U),
    drawPowerSupply('psu2', 97, 6, 62, LANE_2U),
    drawRecessedPanel(174, 8, hasThirdAdapter ? 112 : 76, 56, '#2c353d'),
    adapter('nic1', 180),
    adapter('nic2', 216),
    hasThirdAdapter ? adapter('nic3', 252) : consolePorts(256),
    ...adapters,
    drawNamePlate(382, 6, 78, 58, true),
    drawVents(174, 69, 200, 13),
    strip(2),
  ]);
}

/** Draws the front of a 2U server, with drive bays, vents, a power button and a name plate. */
export function drawServerFront(): SvgDrawing {
  const bays = Array.from({ length: 6 }, (_, index) =>
    driveBay(24 + (index % 3) * 82, 10 + Math.floor(index / 3) * 34, 78, 30),
  );
  return createDrawing(DEVICE_WIDTH, HEIGHT_2U, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(2),
    bays,
    systemDisk(24, 10, 78, 30),
    drawVents(274, 46, 98, 32, 'slots'),
    drawRecessedPanel(274, 10, 98, 28),
    opticalDrive(278, 14, 90),
    drawNamePlate(382, 4.5, 78, 51, true),
    powerButton(445, 70.5, 10),
    drawLed('psu1', 390, 68, 2.8),
    drawLed('psu2', 402, 68, 2.8),
    line(384, 77, 426, 77, '#ffffff', 1, 0.12),
  ]);
}

/** Draws the rear of a 1U server, with one power supply and two network adapters. */
export function drawSmallServerRear(): SvgDrawing {
  const lane = { y: 35, room: 4 };
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(1),
    drawPowerSupply('psu1', 22, 3, 29, lane),
    drawVents(98, 8, 74, 22),
    drawRecessedPanel(176, 2, 76, 30.5, '#2c353d'),
    smallAdapter('nic1', 182, lane),
    smallAdapter('nic2', 218, lane),
    ...consolePorts(258, 14, 17),
    drawVents(308, 8, 66, 22),
    drawNamePlate(382, 3.2, 78, 28, true),
  ]);
}

/** Draws the front of a 1U server. */
export function drawSmallServerFront(): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(1),
    driveBay(24, 7, 90, 29),
    driveBay(118, 7, 90, 29),
    systemDisk(24, 7, 90, 29),
    drawRecessedPanel(214, 7, 78, 29),
    opticalDrive(217, 13, 72),
    drawVents(298, 9, 54, 25, 'slots'),
    powerButton(368, 22, 8),
    drawNamePlate(382, 5, 78, 33, true),
    drawLed('psu1', 356, 12, 2.6),
  ]);
}

function adapter(key: string, x: number): ShapeTree {
  return drawRemovable(
    key,
    [x - 3, 9, 34, 54],
    [
      drawRaisedPanel(x - 3, 9, 34, 54),
      drawLabelAnchor(key, x + 14, 15.6, 10.4),
      drawLed(`link-${key}`, x + 5.5, 26.6, 2.9),
      drawLed(`act-${key}`, x + 22.5, 26.6, 2.9),
      drawRj45Port(key, x, 33, 28, 24, LANE_2U),
    ],
  );
}

function smallAdapter(key: string, x: number, lane: HorizontalCableStrip): ShapeTree {
  return drawRemovable(
    key,
    [x - 3, 2, 34, 30],
    [
      drawRaisedPanel(x - 3, 2, 34, 30),
      drawLabelAnchor(key, x + 14, 6.8, 9.2),
      drawRj45PortWithLeds(key, x + 2, 11, 24, 20, lane),
    ],
  );
}

function card(x: number, key: string): ShapeTree {
  return drawRemovable(
    key,
    [x, 8, 42, 56],
    [
      drawRaisedPanel(x, 8, 42, 56),
      drawLabelAnchor(key, x + 21, 15.6, 10.4),
      drawLed(`link-${key}`, x + 13, 26.6, 2.9),
      drawLed(`act-${key}`, x + 29, 26.6, 2.9),
      drawVents(x + 8, 56.5, 26, 4.6),
      drawFibreChannelPort(key, x + 7, 34, 28, 19, LANE_2U),
    ],
  );
}

/** Draws the monitor and keyboard ports. They are decorative, because the room has a KVM switch. */
function consolePorts(x: number, y = 18, height = 40): readonly ShapeTree[] {
  const dsub = path(`M${x} ${y}h26l-2.4 10h-21.2Z`, {
    fill: '#2f5d9c',
    stroke: '#c6cfd6',
    'stroke-width': 1,
  });
  const pins = Array.from({ length: 5 }, (_, index) =>
    circle(x + 6 + index * 3.6, y + 5, 0.7, { fill: '#08111d' }),
  );
  const usb = (uy: number) => [
    rect(x + 2, uy, 22, 6.4, { rx: 0.8, fill: '#c6cfd6' }),
    rect(x + 3.4, uy + 1.2, 19.2, 4, { fill: '#0a0d10' }),
    rect(x + 4.4, uy + 3, 17.2, 1.5, { fill: '#e9eef2' }),
  ];
  return height > 30 ? [dsub, pins, usb(y + 15), usb(y + 25)] : [dsub, pins];
}

function driveBay(x: number, y: number, width: number, height: number): ShapeTree {
  return [
    drawRaisedPanel(x, y, width, height),
    drawVents(x + 5, y + 5, width * 0.44, height - 10),
    rect(x + width * 0.56, y + height * 0.3, width * 0.3, height * 0.4, {
      rx: 2,
      fill: '#171d22',
      stroke: '#62707b',
      'stroke-width': 0.7,
    }),
    rect(x + width * 0.6, y + height * 0.38, width * 0.22, height * 0.12, { rx: 1, fill: '#55626c' }),
    circle(x + width - 6, y + 6, 1.6, { fill: '#1b6f42' }),
    circle(x + width - 6, y + height - 6, 1.6, { fill: '#10161a' }),
  ];
}

/** Adds the LED and the clickable area for the system disk's drive bay. */
function systemDisk(x: number, y: number, width: number, height: number): ShapeTree {
  return [drawLed('systemDisk', x + width - 6.5, y + 6.5, 2.8), hitArea('systemDisk', x, y, width, height)];
}

function opticalDrive(x: number, y: number, width: number): ShapeTree {
  return [
    rect(x, y + 4, width, 12, { rx: 1.5, fill: '#1d242a', stroke: '#59656f', 'stroke-width': 0.7 }),
    line(x + 5, y + 10, x + width - 20, y + 10, '#000000', 1, 0.8),
    rect(x + width - 14, y + 8.4, 8, 3, { rx: 1, fill: '#59656f' }),
  ];
}

function powerButton(cx: number, cy: number, r = 11): ShapeTree {
  return [
    circle(cx, cy + 0.8, r + 1.2, { fill: '#000000', 'fill-opacity': 0.55 }),
    circle(cx, cy, r, { fill: 'url(#hub)', stroke: '#8a98a3', 'stroke-width': 1 }),
    circle(cx, cy, r * 0.72, {
      fill: 'none',
      stroke: '#000000',
      'stroke-opacity': 0.5,
      'stroke-width': 0.8,
    }),
    path(
      `M${cx} ${cy - r * 0.42}v${r * 0.4}M${cx - r * 0.28} ${cy - r * 0.26}a${r * 0.4} ${r * 0.4} 0 1 0 ${r * 0.56} 0`,
      {
        fill: 'none',
        stroke: '#d7e3ea',
        'stroke-width': r * 0.14,
        'stroke-linecap': 'round',
      },
    ),
    drawDynamicTextAnchor('power', cx - r, cy - r, 2 * r, 2 * r),
    hitArea('power', cx - r - 2, cy - r - 2, 2 * r + 4, 2 * r + 4),
  ];
}

function strip(units: number): ShapeTree {
  const y = units * RACK_UNIT_MM - 7;
  return line(20, y, DEVICE_WIDTH - 20, y, '#ffffff', 0.7, 0.06);
}
