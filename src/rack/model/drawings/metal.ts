import {
  circle,
  horizontalGradient,
  line,
  path,
  radialGradient,
  rect,
  type Shape,
  type ShapeTree,
  svgElement,
  verticalGradient,
} from './svg.ts';

/** Width of a 19-inch device, including its mounting ears, in mm. */
export const DEVICE_WIDTH = 480;
/** Height of one rack unit, in mm. */
export const RACK_UNIT_MM = 44;
/** Width of a mounting ear, in mm. */
export const MOUNTING_EAR_WIDTH = 15;

/** The gradient colors of a metal panel. `light` is the edge highlight. */
export interface MetalPalette {
  readonly light: string;
  readonly top: string;
  readonly middle: string;
  readonly bottom: string;
}

/** Used for servers and storage arrays. */
export const GRAPHITE: MetalPalette = {
  light: '#a5b3be',
  top: '#6d7b87',
  middle: '#505d68',
  bottom: '#39444d',
};
/** Used for LAN switches. */
export const BLUE_STEEL: MetalPalette = {
  light: '#9cc0e4',
  top: '#5580a8',
  middle: '#3f6488',
  bottom: '#2c4965',
};
/** Used for LAN switches that come with an uplink. */
export const TEAL_STEEL: MetalPalette = {
  light: '#9cd6dc',
  top: '#478a94',
  middle: '#346c76',
  bottom: '#254f58',
};
/** Used for Fibre Channel switches. */
export const VIOLET_STEEL: MetalPalette = {
  light: '#b8abe2',
  top: '#6f659f',
  middle: '#554e7c',
  bottom: '#3b3659',
};
/** Used for power equipment. */
export const BLACK_STEEL: MetalPalette = {
  light: '#838e97',
  top: '#48515a',
  middle: '#363e45',
  bottom: '#262c32',
};
/** Used for hubs. */
export const WARM_GRAY: MetalPalette = {
  light: '#b9bbb5',
  top: '#85887f',
  middle: '#6b6e66',
  bottom: '#4b4e48',
};

const defsCache = new Map<MetalPalette, readonly Shape[]>();

/** Returns the gradient and pattern definitions that all device drawings share. */
export function getCommonSvgDefs(metal: MetalPalette): readonly Shape[] {
  const cached = defsCache.get(metal);
  if (cached !== undefined) return cached;
  const defs = createDefs(metal);
  defsCache.set(metal, defs);
  return defs;
}

function createDefs(metal: MetalPalette): readonly Shape[] {
  return [
    verticalGradient('face', [
      [0, metal.light],
      [0.03, metal.top],
      [0.5, metal.middle],
      [0.94, metal.bottom],
      [1, '#0d1115'],
    ]),
    verticalGradient('ear', [
      [0, metal.light],
      [0.06, metal.top],
      [0.9, metal.bottom],
      [1, '#0b0e11'],
    ]),
    verticalGradient('recess', [
      [0, '#06080a'],
      [0.25, '#0d1216'],
      [1, '#1a2127'],
    ]),
    verticalGradient('module', [
      [0, '#4a555f'],
      [0.08, '#333c44'],
      [1, '#20272d'],
    ]),
    verticalGradient('socket', [
      [0, '#020304'],
      [1, '#11161a'],
    ]),
    verticalGradient('shell', [
      [0, '#d5dde3'],
      [0.5, '#96a3ad'],
      [1, '#5c6871'],
    ]),
    verticalGradient('plate', [
      [0, '#04070a'],
      [1, '#0d1319'],
    ]),
    verticalGradient('gold', [
      [0, '#f0cf7c'],
      [1, '#a9802a'],
    ]),
    horizontalGradient('sheen', [
      [0, '#ffffff', 0],
      [0.3, '#ffffff', 0.07],
      [0.5, '#ffffff', 0.015],
      [0.72, '#ffffff', 0.05],
      [1, '#ffffff', 0],
    ]),
    radialGradient('screw', [
      [0, '#dfe6ea'],
      [0.6, '#8f9ba4'],
      [1, '#3a444c'],
    ]),
    radialGradient('hub', [
      [0, '#4b565f'],
      [1, '#151a1f'],
    ]),
    svgElement('pattern', { id: 'holes', width: 5, height: 4.4, patternUnits: 'userSpaceOnUse' }, [
      circle(1.3, 1.2, 0.95, { fill: '#07090b' }),
      circle(3.8, 3.4, 0.95, { fill: '#07090b' }),
    ]),
    svgElement(
      'pattern',
      { id: 'slots', width: 4, height: 10, patternUnits: 'userSpaceOnUse' },
      rect(1, 0.6, 1.8, 8.8, { rx: 0.9, fill: '#07090b' }),
    ),
  ];
}

/** Draws a chassis with mounting ears, screws, a highlight along the top and a shadow along the bottom. */
export function drawChassis(units: number): readonly ShapeTree[] {
  const height = units * RACK_UNIT_MM - 1;
  return [
    rect(0, 0, MOUNTING_EAR_WIDTH, height, { fill: 'url(#ear)', rx: 1 }),
    rect(DEVICE_WIDTH - MOUNTING_EAR_WIDTH, 0, MOUNTING_EAR_WIDTH, height, { fill: 'url(#ear)', rx: 1 }),
    ...[7, height - 7].flatMap((y) => [
      drawScrew(MOUNTING_EAR_WIDTH / 2, y),
      drawScrew(DEVICE_WIDTH - MOUNTING_EAR_WIDTH / 2, y),
    ]),
    rect(MOUNTING_EAR_WIDTH, 0, DEVICE_WIDTH - 2 * MOUNTING_EAR_WIDTH, height, { fill: 'url(#face)' }),
    rect(MOUNTING_EAR_WIDTH, 0, DEVICE_WIDTH - 2 * MOUNTING_EAR_WIDTH, height, { fill: 'url(#sheen)' }),
    line(MOUNTING_EAR_WIDTH, 0.7, DEVICE_WIDTH - MOUNTING_EAR_WIDTH, 0.7, '#ffffff', 1.1, 0.26),
    line(
      MOUNTING_EAR_WIDTH,
      height - 0.6,
      DEVICE_WIDTH - MOUNTING_EAR_WIDTH,
      height - 0.6,
      '#000000',
      1.2,
      0.6,
    ),
    line(MOUNTING_EAR_WIDTH + 0.4, 1, MOUNTING_EAR_WIDTH + 0.4, height - 1, '#000000', 0.8, 0.45),
    line(MOUNTING_EAR_WIDTH + 1.3, 1, MOUNTING_EAR_WIDTH + 1.3, height - 1, '#ffffff', 0.6, 0.14),
    line(
      DEVICE_WIDTH - MOUNTING_EAR_WIDTH - 0.4,
      1,
      DEVICE_WIDTH - MOUNTING_EAR_WIDTH - 0.4,
      height - 1,
      '#000000',
      0.8,
      0.45,
    ),
  ];
}

/** Draws a Phillips screw. */
export function drawScrew(x: number, y: number, r = 3.1): ShapeTree {
  return [
    circle(x, y + 0.5, r + 0.5, { fill: '#000000', 'fill-opacity': 0.45 }),
    circle(x, y, r, { fill: 'url(#screw)' }),
    path(`M${x - r * 0.55} ${y}h${r * 1.1}M${x} ${y - r * 0.55}v${r * 1.1}`, {
      stroke: '#333c43',
      'stroke-width': 0.9,
    }),
  ];
}

/** Draws a raised panel with a highlighted edge, such as a power supply, controller or card. */
export function drawRaisedPanel(
  x: number,
  y: number,
  width: number,
  height: number,
  fill = 'url(#module)',
): ShapeTree {
  return [
    rect(x - 0.8, y - 0.4, width + 1.6, height + 2, { fill: '#000000', 'fill-opacity': 0.5, rx: 2 }),
    rect(x, y, width, height, { fill, rx: 1.6 }),
    rect(x + 0.5, y + 0.5, width - 1, height - 1, {
      fill: 'none',
      stroke: '#ffffff',
      'stroke-opacity': 0.13,
      'stroke-width': 0.8,
      rx: 1.4,
    }),
  ];
}

/** Draws a recessed panel. */
export function drawRecessedPanel(
  x: number,
  y: number,
  width: number,
  height: number,
  fill = 'url(#recess)',
): ShapeTree {
  return [
    rect(x, y, width, height, { fill, rx: 1.6 }),
    path(`M${x} ${y + height + 0.4}h${width}`, {
      stroke: '#ffffff',
      'stroke-opacity': 0.16,
      'stroke-width': 0.8,
    }),
  ];
}

/** Draws a ventilation grille with round holes or slots. */
export function drawVents(
  x: number,
  y: number,
  width: number,
  height: number,
  pattern: 'holes' | 'slots' = 'holes',
): ShapeTree {
  return [
    rect(x, y, width, height, { fill: '#000000', 'fill-opacity': 0.22, rx: 1.5 }),
    rect(x, y, width, height, { fill: `url(#${pattern})`, rx: 1.5 }),
  ];
}
