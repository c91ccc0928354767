import {
  BLACK_STEEL,
  DEVICE_WIDTH,
  drawChassis,
  drawRaisedPanel,
  drawRecessedPanel,
  drawVents,
  GRAPHITE,
  getCommonSvgDefs,
  RACK_UNIT_MM,
  WARM_GRAY,
} from './metal.ts';
import {
  drawDynamicTextAnchor,
  drawFibreChannelPort,
  drawLabelAnchor,
  drawLed,
  drawNamePlate,
  drawPowerInlet,
  drawPowerOutlet,
  drawPowerSupply,
  drawRj45Port,
  drawScsiPort,
  type HorizontalCableStrip,
  hitArea,
} from './parts.ts';
import { drawRemovable } from './removable.ts';
import { circle, createDrawing, line, path, rect, type ShapeTree, type SvgDrawing } from './svg.ts';

/** The cable lanes below each storage array controller and along the bottom edge of other devices, in mm. */
const LANE_UPPER = { y: 61.5, room: 6 };
const LANE_LOWER = { y: 122.5, room: 4 };
const LANE_2U = { y: 69.5, room: 13 };
const LANE_1U = { y: 35, room: 4 };

/** The storage array's host interface. */
type ArrayPorts = 'fc' | 'scsi' | 'iscsi';

/** Draws the rear of a storage array, with two stacked controllers, two power supplies and a cache battery. */
export function drawStorageArrayRear(storage: ArrayPorts): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM * 3 - 1, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(3),
    drawPowerSupply('psu1', 22, 8, 50, LANE_UPPER),
    drawPowerSupply('psu2', 22, 72, 47, LANE_LOWER),
    controller('a', 102, 8, LANE_UPPER, storage),
    controller('b', 102, 70, LANE_LOWER, storage),
    drawNamePlate(382, 8, 78, 52, false),
    cacheBattery(382, 70),
  ]);
}

function cacheBattery(x: number, y: number): ShapeTree {
  return drawRemovable(
    'battery',
    [x, y, 78, 50],
    [
      drawRaisedPanel(x, y, 78, 50),
      drawLed('battery', x + 10, y + 10, 3),
      rect(x + 22, y + 12, 36, 19, { rx: 2, fill: '#12171b', stroke: '#c5d3dd', 'stroke-width': 1.4 }),
      rect(x + 58.7, y + 17.5, 3.5, 8, { fill: '#c5d3dd' }),
      path(`M${x + 27} ${y + 21.5}h8M${x + 45} ${y + 21.5}h8M${x + 49} ${y + 17.5}v8`, {
        stroke: '#c5d3dd',
        'stroke-width': 1.6,
      }),
      rect(x + 8, y + 39, 62, 5, { rx: 2.4, fill: '#9b3550' }),
    ],
  );
}

function controller(
  key: 'a' | 'b',
  x: number,
  y: number,
  lane: HorizontalCableStrip,
  storage: ArrayPorts,
): ShapeTree {
  const slot = `controller${key.toUpperCase()}`;
  const sockets = {
    fc: () => [port(`${key}0`, x + 108, y, lane), port(`${key}1`, x + 158, y, lane)],
    scsi: () => [
      drawLabelAnchor(`${key}0`, x + 133, y + 8, 10),
      drawLed(`link-${key}0`, x + 133, y + 17, 2.3),
      drawScsiPort(`${key}0`, x + 103, y + 23, 60, 18, lane),
    ],
    iscsi: () => [
      drawLabelAnchor(`${key}0`, x + 133, y + 8, 10),
      drawLed(`link-${key}0`, x + 121, y + 17, 2.3),
      drawLed(`act-${key}0`, x + 145, y + 17, 2.3),
      drawRj45Port(`${key}0`, x + 121, y + 22, 24, 20, lane),
    ],
  }[storage]();
  return drawRemovable(
    slot,
    [x, y, 270, 50],
    [
      drawRaisedPanel(x, y, 270, 50),
      drawLed(slot, x + 12, y + 10, 3),
      rect(x + 24, y + 42, 66, 4.5, { rx: 2, fill: '#9b3550' }),
      circle(x + 12, y + 25, 5, { fill: 'url(#screw)' }),
      circle(x + 258, y + 25, 5, { fill: 'url(#screw)' }),
      drawVents(x + 24, y + 6, 66, 32),
      ...sockets,
      drawVents(x + 206, y + 8, 40, 34, 'slots'),
      line(x + 98, y + 4, x + 98, y + 46, '#000000', 1, 0.5),
    ],
  );
}

function port(key: string, x: number, y: number, lane: HorizontalCableStrip): ShapeTree {
  return [
    drawLabelAnchor(key, x + 16, y + 8, 10),
    drawLed(`link-${key}`, x + 5, y + 16.6, 2.7),
    drawLed(`act-${key}`, x + 27, y + 16.6, 2.7),
    drawFibreChannelPort(key, x, y + 23, 32, 20, lane),
  ];
}

/** Draws the rear of a UPS, with a display and six outlets. */
export function drawUpsRear(): SvgDrawing {
  const outlets = Array.from({ length: 6 }, (_, index) => {
    const x = 150 + index * 37;
    return [
      drawLabelAnchor(`out${index + 1}`, x + 14.5, 15, 10.4),
      drawPowerOutlet(`out${index + 1}`, x, 26, 29, 28, LANE_2U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM * 2 - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(2),
    lcd(24, 12, 104, 36),
    drawRecessedPanel(142, 6, 232, 57, '#1b2126'),
    ...outlets,
    drawNamePlate(382, 8, 78, 52, false),
    drawVents(24, 56, 104, 10, 'slots'),
  ]);
}

/** Draws the rear of a UPS that has an inlet. It has one row of six outlets at 2U, and two rows at 3U. */
export function drawInletUpsRear(units: 2 | 3): SvgDrawing {
  const lanes = units === 2 ? [LANE_2U] : [LANE_UPPER, LANE_LOWER];
  const rows = lanes.map((lane, row) => {
    const top = 6 + row * 62;
    const outlets = Array.from({ length: 6 }, (_, index) => {
      const [key, x] = [`out${row * 6 + index + 1}`, 164 + index * 35];
      return [drawLabelAnchor(key, x + 14.5, top + 9, 9.4), drawPowerOutlet(key, x, top + 19, 29, 28, lane)];
    });
    return [drawRecessedPanel(158, top, 216, 52, '#1b2126'), outlets];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM * units - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(units),
    drawLabelAnchor('psu1', 35, 15, 9.4),
    drawPowerInlet('psu1', 21, 27, 28, 24, units === 2 ? LANE_2U : LANE_UPPER),
    lcd(57, 12, 94, 36),
    rows,
    drawNamePlate(382, 8, 78, 52, false),
    units === 2 ? [] : [drawVents(24, 74, 126, 42, 'slots'), drawVents(386, 74, 70, 42)],
  ]);
}

/** Draws the front of a UPS. The 3U model has a battery drawer below the display. */
export function drawUpsFront(units: 2 | 3): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM * units - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(units),
    units === 2 ? [] : [drawRaisedPanel(24, 86, 436, 36), drawVents(34, 93, 416, 22, 'slots')],
    drawVents(24, 10, 190, 66, 'slots'),
    lcd(232, 14, 132, 40),
    ...[0, 1, 2].map((index) =>
      circle(252 + index * 30, 68, 6, { fill: 'url(#hub)', stroke: '#75828c', 'stroke-width': 0.8 }),
    ),
    drawNamePlate(382, 8, 78, 52, false),
  ]);
}

/** Draws the rear of a power strip, with eight outlets and a rocker switch. */
export function drawPowerStripRear(): SvgDrawing {
  const outlets = Array.from({ length: 8 }, (_, index) => {
    const x = 116 + index * 38 + Math.floor(index / 4) * 10;
    return [
      drawLabelAnchor(`out${index + 1}`, x + 13, 6.4, 8.6),
      drawPowerOutlet(`out${index + 1}`, x, 11.4, 26, 20, LANE_1U),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(108, 2, 322, 30.5, '#1b2126'),
    ...outlets,
    rocker(437, 8),
    hitArea('breaker', 437, 8, 20, 24),
  ]);
}

/** Draws the rear of a PDU, with 12 outlets and an inlet. */
export function drawPduRear(): SvgDrawing {
  const outlets = Array.from({ length: 12 }, (_, index) => {
    const [key, x] = [`out${index + 1}`, 110 + index * 26.6];
    return [drawLabelAnchor(key, x + 12, 6.4, 7), drawPowerOutlet(key, x, 11.4, 24, 20, LANE_1U)];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(107, 2, 323, 30.5, '#1b2126'),
    ...outlets,
    drawPowerInlet('psu1', 435, 10.5, 24, 20, LANE_1U),
    drawLabelAnchor('psu1', 447, 5.8, 7.4),
  ]);
}

/** Draws the rear of a building feed, with four outlets, a circuit breaker for each, and a voltage warning. */
export function drawBuildingFeedRear(): SvgDrawing {
  const outlets = Array.from({ length: 4 }, (_, index) => {
    const [key, x] = [`out${index + 1}`, 120 + index * 74];
    return [
      drawLabelAnchor(key, x + 13, 6.4, 8.6),
      drawPowerOutlet(key, x, 11.4, 26, 20, LANE_1U),
      rocker(x + 33, 6),
    ];
  });
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(WARM_GRAY), [
    ...drawChassis(1),
    drawNamePlate(21, 3.2, 82, 28, false),
    drawRecessedPanel(108, 2, 300, 30.5, '#1b2126'),
    ...outlets,
    path('M436 6l15 25h-30Z', { fill: '#e8c23a', stroke: '#14181b', 'stroke-width': 1.4 }),
    path('M437.5 13l-5 9h3.5l-1.5 7 5.5-9.5h-3.5Z', { fill: '#14181b' }),
  ]);
}

/** Draws the front of a power strip, PDU or feed, with its meter and circuit breaker. */
export function drawPowerStripFront(): SvgDrawing {
  return createDrawing(DEVICE_WIDTH, RACK_UNIT_MM - 1, getCommonSvgDefs(BLACK_STEEL), [
    ...drawChassis(1),
    drawRecessedPanel(24, 8, 160, 26, '#1a2026'),
    line(28, 21, 180, 21, '#ffffff', 0.7, 0.08),
    lcd(196, 9, 132, 24),
    rocker(344, 9),
    hitArea('breaker', 344, 9, 20, 24),
    drawNamePlate(378, 5, 82, 32, false),
  ]);
}

/** Draws a generic chassis for a model that has no drawing. The scene adds its ports as needed. */
export function drawGenericDevice(units: number): SvgDrawing {
  const height = RACK_UNIT_MM * units - 1;
  return createDrawing(DEVICE_WIDTH, height, getCommonSvgDefs(GRAPHITE), [
    ...drawChassis(units),
    drawRecessedPanel(108, 2.5, 316, height - 12.5, '#20272d'),
    drawNamePlate(21, 3.2, 82, Math.min(height - 15, 52), false),
    blankInlet(434, 9),
  ]);
}

function lcd(x: number, y: number, width: number, height: number): ShapeTree {
  return [
    rect(x - 3, y - 3, width + 6, height + 6, {
      rx: 3,
      fill: '#0a0d10',
      stroke: '#65727c',
      'stroke-opacity': 0.6,
      'stroke-width': 0.8,
    }),
    rect(x, y, width, height, { rx: 1.5, fill: '#0a2115' }),
    rect(x, y, width, height * 0.4, { rx: 1.5, fill: '#ffffff', 'fill-opacity': 0.04 }),
    drawDynamicTextAnchor('lcd', x + 4, y + 2, width - 8, height - 4),
  ];
}

function rocker(x: number, y: number): ShapeTree {
  return [
    rect(x, y, 20, 24, { rx: 2, fill: '#07090b', stroke: '#65727c', 'stroke-width': 0.8 }),
    rect(x + 3, y + 3, 14, 18, { rx: 1.5, fill: '#7d1f1a' }),
    rect(x + 3, y + 3, 14, 8, { rx: 1.5, fill: '#c0392f' }),
  ];
}

function blankInlet(x: number, y: number): ShapeTree {
  return rect(x, y, 24, 21, { rx: 2, fill: '#161b20', stroke: '#5a666f', 'stroke-width': 0.8 });
}
