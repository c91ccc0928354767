import { RACK_UNIT_MM } from './metal.ts';
import {
  circle,
  createDrawing,
  horizontalGradient,
  line,
  path,
  radialGradient,
  rect,
  type Shape,
  type ShapeTree,
  type SvgDrawing,
  svgElement,
  verticalGradient,
} from './svg.ts';

/** Outer width of a rack, in mm. The 480 mm device bay has a post, a channel and the frame on each side. */
export const RACK_WIDTH = 632;
const FRAME = 16;
const CHANNEL = 46;
const POST = 28;
const LEFT_POST = FRAME + CHANNEL;
const RIGHT_POST = RACK_WIDTH - LEFT_POST - POST;

/** Heights of the sections above and below the rack units, in mm. */
export const RACK_TOP_HEIGHT = 40;
export const RACK_BASE_HEIGHT = 26;

/** Draws one empty rack unit, with the frame, side channels, mounting posts and dark interior. */
export function drawEmptyRackUnit(): SvgDrawing {
  return createDrawing(RACK_WIDTH, RACK_UNIT_MM, rackDefs(), [
    rect(0, 0, RACK_WIDTH, RACK_UNIT_MM, { fill: '#04060a' }),
    interior(),
    rect(FRAME, 0, CHANNEL, RACK_UNIT_MM, { fill: 'url(#channel)' }),
    rect(RACK_WIDTH - FRAME - CHANNEL, 0, CHANNEL, RACK_UNIT_MM, { fill: 'url(#channel)' }),
    fingers(FRAME),
    fingers(RACK_WIDTH - FRAME - CHANNEL),
    post(LEFT_POST, true),
    post(RIGHT_POST, false),
    rect(0, 0, FRAME, RACK_UNIT_MM, { fill: 'url(#frame)' }),
    rect(RACK_WIDTH - FRAME, 0, FRAME, RACK_UNIT_MM, { fill: 'url(#frame)' }),
  ]);
}

/** Draws the top beam of a rack, with a name plate and brush strips for cables from the tray. */
export function drawRackTop(): SvgDrawing {
  return createDrawing(RACK_WIDTH, RACK_TOP_HEIGHT, rackDefs(), [
    path(`M0 ${RACK_TOP_HEIGHT}V8q0 -7 7 -7h${RACK_WIDTH - 14}q7 0 7 7V${RACK_TOP_HEIGHT}Z`, {
      fill: 'url(#beam)',
    }),
    path(`M1 9q0 -7 7 -7h${RACK_WIDTH - 16}q7 0 7 7`, {
      fill: 'none',
      stroke: '#c9d8e4',
      'stroke-opacity': 0.55,
      'stroke-width': 1.4,
    }),
    brush(FRAME + 4, 8),
    brush(RACK_WIDTH - FRAME - CHANNEL + 4, 8),
    rect(RACK_WIDTH / 2 - 112, 5, 224, 29, {
      rx: 3,
      fill: '#05080b',
      stroke: '#5b6973',
      'stroke-opacity': 0.5,
      'stroke-width': 0.8,
    }),
    rect(RACK_WIDTH / 2 - 108, 7, 216, 25, { id: 'slot-rack', fill: 'none' }),
    rect(0, RACK_TOP_HEIGHT - 3, RACK_WIDTH, 3, { fill: '#000000', 'fill-opacity': 0.45 }),
    ...[120, RACK_WIDTH - 120].map((x) => circle(x, 20, 3.4, { fill: 'url(#bolt)' })),
  ]);
}

/** Draws the bottom beam and leveling feet of a rack. */
export function drawRackBase(): SvgDrawing {
  const feet = [44, RACK_WIDTH - 44].map((x) => [
    rect(x - 5, 18, 10, 6, { fill: '#39434b' }),
    rect(x - 15, 22, 30, 4, { rx: 1.5, fill: '#20272d', stroke: '#556069', 'stroke-width': 0.6 }),
  ]);
  return createDrawing(RACK_WIDTH, RACK_BASE_HEIGHT, rackDefs(), [
    feet,
    path(`M0 0h${RACK_WIDTH}v15q0 5 -5 5h${-(RACK_WIDTH - 10)}q-5 0 -5 -5Z`, { fill: 'url(#beam)' }),
    line(0, 0.8, RACK_WIDTH, 0.8, '#c9d8e4', 1.4, 0.35),
    rect(120, 6, RACK_WIDTH - 240, 8, { rx: 4, fill: '#0b0f12', 'fill-opacity': 0.7 }),
    ...[30, RACK_WIDTH - 30].map((x) => circle(x, 10, 3.4, { fill: 'url(#bolt)' })),
  ]);
}

/** Draws a fluorescent ceiling light. */
export function drawCeilingLight(): SvgDrawing {
  return createDrawing(
    460,
    26,
    [
      horizontalGradient('tube', [
        [0, '#8fa9bb'],
        [0.08, '#dbeaf5'],
        [0.5, '#f6fbff'],
        [0.92, '#dbeaf5'],
        [1, '#8fa9bb'],
      ]),
    ],
    [
      rect(70, 0, 3, 8, { fill: '#2a333a' }),
      rect(387, 0, 3, 8, { fill: '#2a333a' }),
      rect(4, 6, 452, 9, { rx: 3, fill: '#28323a' }),
      rect(4, 6, 452, 2, { rx: 1, fill: '#4d5c67' }),
      rect(10, 13, 440, 9, { rx: 4.5, fill: 'url(#tube)' }),
    ],
  );
}

/** Draws one section of the ladder tray that carries cables between racks. */
export function drawCableTray(): SvgDrawing {
  return createDrawing(
    80,
    24,
    [
      verticalGradient('rail', [
        [0, '#74838e'],
        [0.4, '#46525b'],
        [1, '#1c2329'],
      ]),
    ],
    [
      rect(34, 4, 9, 17, { fill: '#313b43' }),
      rect(34, 4, 1.4, 17, { fill: '#6b7984' }),
      rect(0, 0, 80, 5, { fill: 'url(#rail)' }),
      rect(0, 18, 80, 5.5, { fill: 'url(#rail)' }),
      rect(0, 18, 80, 1, { fill: '#94a4af', 'fill-opacity': 0.7 }),
    ],
  );
}

function rackDefs(): readonly Shape[] {
  return [
    horizontalGradient('frame', [
      [0, '#232b32'],
      [0.12, '#9dadb9'],
      [0.3, '#6c7b87'],
      [0.75, '#4a5762'],
      [1, '#1b2228'],
    ]),
    verticalGradient('beam', [
      [0, '#97a7b3'],
      [0.15, '#6b7a86'],
      [0.8, '#434f59'],
      [1, '#262f36'],
    ]),
    horizontalGradient('channel', [
      [0, '#12171b'],
      [0.2, '#262f37'],
      [0.8, '#2c363e'],
      [1, '#14191e'],
    ]),
    horizontalGradient('postLeft', [
      [0, '#b3c1cc'],
      [0.12, '#82919d'],
      [0.7, '#5e6c77'],
      [1, '#38434b'],
    ]),
    horizontalGradient('postRight', [
      [0, '#38434b'],
      [0.3, '#5e6c77'],
      [0.88, '#82919d'],
      [1, '#b3c1cc'],
    ]),
    horizontalGradient('depth', [
      [0, '#000000', 0.95],
      [0.1, '#000000', 0.3],
      [0.5, '#000000', 0],
      [0.9, '#000000', 0.3],
      [1, '#000000', 0.95],
    ]),
    radialGradient('bolt', [
      [0, '#e3ebf0'],
      [0.6, '#87939c'],
      [1, '#2b343b'],
    ]),
    svgElement('pattern', { id: 'mesh', width: 6, height: 5.5, patternUnits: 'userSpaceOnUse' }, [
      circle(1.5, 1.4, 1.15, { fill: '#141c24' }),
      circle(4.5, 4.1, 1.15, { fill: '#141c24' }),
    ]),
  ];
}

/** Draws the far posts and the perforated door, which are faintly visible through an empty unit. */
function interior(): ShapeTree {
  const x = LEFT_POST + POST;
  const width = RIGHT_POST - x;
  return [
    rect(x, 0, width, RACK_UNIT_MM, { fill: '#070a0d' }),
    rect(x + 46, 0, width - 92, RACK_UNIT_MM, { fill: 'url(#mesh)', 'fill-opacity': 0.75 }),
    rect(x + 28, 0, 14, RACK_UNIT_MM, { fill: '#141a1f' }),
    rect(x + width - 42, 0, 14, RACK_UNIT_MM, { fill: '#141a1f' }),
    [9, 22, 35].map((y) => [
      rect(x + 32, y - 2, 5, 4, { fill: '#04060a' }),
      rect(x + width - 37, y - 2, 5, 4, { fill: '#04060a' }),
    ]),
    rect(x, 0, width, RACK_UNIT_MM, { fill: 'url(#depth)' }),
  ];
}

function post(x: number, left: boolean): ShapeTree {
  const holeX = left ? x + POST - 10 : x + 4;
  const holes = [8, 22, 36].map((y) => [
    rect(holeX, y - 3.2, 6.4, 6.4, { rx: 0.8, fill: '#05070a' }),
    line(holeX, y + 3.6, holeX + 6.4, y + 3.6, '#ffffff', 0.7, 0.25),
  ]);
  return [
    rect(x, 0, POST, RACK_UNIT_MM, { fill: left ? 'url(#postLeft)' : 'url(#postRight)' }),
    line(x, RACK_UNIT_MM - 0.4, x + POST, RACK_UNIT_MM - 0.4, '#0c1013', 0.9, 0.75),
    line(x, 0.4, x + POST, 0.4, '#ffffff', 0.6, 0.12),
    holes,
  ];
}

/** Draws the cable management fingers along the edges of a channel. */
function fingers(x: number): ShapeTree {
  return [11, 33].map((y) => [
    rect(x, y - 3, 8, 6, { rx: 1.2, fill: '#323d46' }),
    rect(x, y - 3, 8, 1.2, { rx: 0.6, fill: '#63717c' }),
    rect(x + CHANNEL - 8, y - 3, 8, 6, { rx: 1.2, fill: '#323d46' }),
    rect(x + CHANNEL - 8, y - 3, 8, 1.2, { rx: 0.6, fill: '#63717c' }),
  ]);
}

function brush(x: number, y: number): ShapeTree {
  const bristles = Array.from({ length: 18 }, (_, index) =>
    line(x + 2 + index * 2, y + 2, x + 2 + index * 2, y + RACK_TOP_HEIGHT - 12, '#2b343b', 1),
  );
  return [rect(x, y, 38, RACK_TOP_HEIGHT - 10, { rx: 2, fill: '#06080a' }), bristles];
}
