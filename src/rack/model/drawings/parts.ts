import { drawRaisedPanel, drawRecessedPanel } from './metal.ts';
import { drawRemovable } from './removable.ts';
import { circle, formatCoordinate, path, rect, reusableShape, type ShapeTree, svgElement } from './svg.ts';

/**
 * The strip below the labels in which cables run horizontally. `y` is the position of the first cable, and
 * `room` is the space for more cables below it. Both are in mm.
 */
export interface HorizontalCableStrip {
  readonly y: number;
  readonly room: number;
}

/**
 * Marks the position of a port. An anchor is an invisible element whose ID prefix gives its type: `port-`,
 * `led-`, `label-` (fixed text), `slot-` (dynamic text) or `hit-` (a clickable area).
 */
export function drawPortAnchor(
  key: string,
  kind: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  return rect(x, y, width, height, {
    id: `port-${key}`,
    'data-kind': kind,
    'data-lane': lane.y,
    'data-lane-room': lane.room,
    fill: 'none',
  });
}

/** Marks the position of a label. The scene draws the text later, so that it uses the bundled font. */
export function drawLabelAnchor(key: string, cx: number, cy: number, size: number): ShapeTree {
  return rect(cx - 1, cy - 1, 2, 2, { id: `label-${key}`, 'data-size': size, fill: 'none' });
}

/** Draws an unlit LED. The scene adds the glow. */
export function drawLed(key: string, cx: number, cy: number, r = 2.6): ShapeTree {
  return [
    reusableShape(`lamp-${r}`, cx, cy, () => [
      circle(0, 0, r + 1, { fill: '#000000', 'fill-opacity': 0.6 }),
      circle(0, 0, r, { fill: '#141c20' }),
      circle(-r * 0.3, -r * 0.35, r * 0.32, { fill: '#ffffff', 'fill-opacity': 0.25 }),
    ]),
    circle(cx, cy, r, { id: `led-${key}`, fill: 'none' }),
  ];
}

/** Marks an area for dynamic text. */
export function drawDynamicTextAnchor(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
): ShapeTree {
  return rect(x, y, width, height, { id: `slot-${key}`, fill: 'none' });
}

/** Marks a clickable area. The key `console` opens the server screen, and `power` is the power button. */
export function hitArea(key: string, x: number, y: number, width: number, height: number): ShapeTree {
  return rect(x, y, width, height, { id: `hit-${key}`, fill: 'none' });
}

/** Draws an RJ-45 port with a metal shell, a latch notch and eight gold contacts. */
export function drawRj45Port(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
  head = 0,
): ShapeTree {
  return [
    reusableShape(`rj45-${width}x${height}-${head}`, x, y, () => rj45Shape(width, height, head)),
    drawPortAnchor(key, 'rj45', x, y, width, height, lane),
  ];
}

function rj45Shape(width: number, height: number, head: number): ShapeTree {
  const inner = {
    x: width * 0.12,
    y: head + (height - head) * 0.12,
    width: width * 0.76,
    height: (height - head) * 0.62,
  };
  const [wide, high] = [formatCoordinate(inner.width / 18), formatCoordinate(inner.height * 0.34)];
  const contacts = Array.from(
    { length: 8 },
    (_, index) =>
      `M${formatCoordinate(inner.x + (inner.width / 8) * (index + 0.28))} ${formatCoordinate(inner.y)}h${wide}v${high}h-${wide}Z`,
  ).join('');
  const notch = formatCoordinate((height - head) * 0.16);
  const [step, gap] = [formatCoordinate(inner.width * 0.26), formatCoordinate(inner.width * 0.48)];
  return [
    rect(-0.7, -0.5, width + 1.4, height + 1.6, { rx: 1.6, fill: '#000000', 'fill-opacity': 0.5 }),
    rect(0, 0, width, height, { rx: 1.2, fill: 'url(#shell)' }),
    path(
      `M${formatCoordinate(inner.x)} ${formatCoordinate(inner.y)}h${formatCoordinate(inner.width)}v${formatCoordinate(inner.height)}h-${step}v${notch}h-${gap}v-${notch}h-${step}Z`,
      { fill: 'url(#socket)' },
    ),
    path(contacts, { fill: 'url(#gold)' }),
  ];
}

/** Draws an RJ-45 port with LEDs in its top corners, which leaves space above it for the port number. */
export function drawRj45PortWithLeds(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  const head = 4.2;
  return [
    drawRj45Port(key, x, y, width, height, lane, head),
    drawLed(`link-${key}`, x + 2.9, y + 2.4, 1.9),
    drawLed(`act-${key}`, x + width - 2.9, y + 2.4, 1.9),
  ];
}

/** Draws a duplex LC fiber port in its cage. */
export function drawFibreChannelPort(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  return [
    reusableShape(`fibre-${width}x${height}`, x, y, () => fibreShape(width, height)),
    drawPortAnchor(key, 'fc', x, y, width, height, lane),
  ];
}

function fibreShape(width: number, height: number): ShapeTree {
  const bore = Math.min(height * 0.5, width * 0.3);
  const bores = [0.3, 0.7].map((part) => {
    const [cx, cy] = [width * part, height * 0.52];
    return [
      rect(cx - bore / 2 - 0.8, cy - bore / 2 - 0.8, bore + 1.6, bore + 1.6, { rx: 0.8, fill: '#2c3a55' }),
      rect(cx - bore / 2, cy - bore / 2, bore, bore, { rx: 0.5, fill: '#010203' }),
      circle(cx, cy, bore * 0.2, { fill: '#c8d2ff', 'fill-opacity': 0.75 }),
    ];
  });
  return [
    rect(-0.7, -0.5, width + 1.4, height + 1.6, { rx: 1.4, fill: '#000000', 'fill-opacity': 0.5 }),
    rect(0, 0, width, height, { rx: 1, fill: 'url(#shell)' }),
    rect(1.4, 1.4, width - 2.8, height - 2.8, { rx: 0.8, fill: '#10161d' }),
    bores,
  ];
}

/** Draws a D-shaped high-density SCSI port with two rows of pins. */
export function drawScsiPort(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  return [
    reusableShape(`scsi-${width}x${height}`, x, y, () => scsiShape(width, height)),
    drawPortAnchor(key, 'scsi', x, y, width, height, lane),
  ];
}

function scsiShape(width: number, height: number): ShapeTree {
  const pins = Array.from({ length: 12 }, (_, index) =>
    [0.38, 0.62].map((row) =>
      rect(width * 0.14 + (width * 0.72 * index) / 12, height * row - 0.8, 1, 1.6, { fill: 'url(#gold)' }),
    ),
  );
  const slant = formatCoordinate(width * 0.06);
  return [
    path(`M0 0h${width}l-${slant} ${height}h${formatCoordinate(-width * 0.88)}Z`, { fill: 'url(#shell)' }),
    path(
      `M3 2.5h${width - 6}l${formatCoordinate(-width * 0.05)} ${height - 5}h${formatCoordinate(-width * 0.9 + 6)}Z`,
      {
        fill: 'url(#socket)',
      },
    ),
    pins,
  ];
}

/** Draws a C14 power inlet. */
export function drawPowerInlet(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  return [
    reusableShape(`inlet-${width}x${height}`, x, y, () => inletShape(width, height)),
    drawPortAnchor(key, 'inlet', x, y, width, height, lane),
  ];
}

function inletShape(width: number, height: number): ShapeTree {
  const cx = width / 2;
  const blade = (bx: number, by: number) =>
    rect(bx - 0.9, by, 1.8, height * 0.26, { rx: 0.5, fill: 'url(#shell)' });
  return [
    rect(0, 0, width, height, { rx: 2.2, fill: '#0a0d10', stroke: '#5a666f', 'stroke-width': 0.9 }),
    path(beveledOutline(width, height, 2.6, 0.46), {
      fill: '#1b2127',
      stroke: '#000000',
      'stroke-width': 0.7,
    }),
    blade(cx, height * 0.24),
    blade(cx - width * 0.2, height * 0.54),
    blade(cx + width * 0.2, height * 0.54),
  ];
}

/** Draws a C13 power outlet. */
export function drawPowerOutlet(
  key: string,
  x: number,
  y: number,
  width: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  return [
    reusableShape(`outlet-${width}x${height}`, x, y, () => outletShape(width, height)),
    drawPortAnchor(key, 'outlet', x, y, width, height, lane),
  ];
}

function outletShape(width: number, height: number): ShapeTree {
  const cx = width / 2;
  const slit = (bx: number, by: number) => rect(bx - 1, by, 2, height * 0.24, { rx: 0.5, fill: '#000000' });
  return [
    rect(-0.5, 0, width + 1, height + 1, { rx: 2.5, fill: '#000000', 'fill-opacity': 0.5 }),
    rect(0, 0, width, height, {
      rx: 2.2,
      fill: '#39434b',
      stroke: '#6b7881',
      'stroke-opacity': 0.6,
      'stroke-width': 0.7,
    }),
    path(beveledOutline(width, height, 2.4, 0.48), {
      fill: '#15191d',
      stroke: '#000000',
      'stroke-width': 0.6,
    }),
    slit(cx, height * 0.22),
    slit(cx - width * 0.2, height * 0.52),
    slit(cx + width * 0.2, height * 0.52),
  ];
}

/**
 * Returns the outline of a power socket with beveled top corners. `side` is the length of the vertical edges
 * as a fraction of the height.
 */
function beveledOutline(width: number, height: number, frame: number, side: number): string {
  const [up, cut] = [
    formatCoordinate(height * side),
    [formatCoordinate(width * 0.16), formatCoordinate(height * 0.26)],
  ] as const;
  const top = formatCoordinate(width * 0.68 - 2 * frame);
  return `M${frame} ${formatCoordinate(height - frame)}v-${up}l${cut[0]} -${cut[1]}h${top}l${cut[0]} ${cut[1]}v${up}Z`;
}

/**
 * Draws the plate that shows the device name, status LED and status text. If `console` is true, the plate has
 * a button and opens the server screen when clicked. On a short plate, the LED is to the left of both text
 * lines, so that the name can span both lines when the view is zoomed out.
 */
export function drawNamePlate(
  x: number,
  y: number,
  width: number,
  height: number,
  console: boolean,
): ShapeTree {
  const face = [
    rect(x, y, width, height, { rx: 2, fill: 'url(#plate)', stroke: '#000000', 'stroke-width': 0.8 }),
    rect(x + 0.7, y + 0.7, width - 1.4, height - 1.4, {
      rx: 1.6,
      fill: 'none',
      stroke: '#9fb3c3',
      'stroke-opacity': 0.4,
      'stroke-width': 0.8,
    }),
  ];
  const hitBox = console ? hitArea('console', x, y, width, height) : [];
  if (height < 40) {
    return [
      ...face,
      drawLed('status', x + 8.5, y + height / 2, 3.4),
      drawDynamicTextAnchor('name', x + 16, y + 1.6, width - (console ? 36 : 19), height * 0.52),
      drawDynamicTextAnchor('status', x + 16, y + height * 0.53, width - 19, height * 0.43),
      console ? drawDynamicTextAnchor('screen', x + width - 19, y + 3.4, 16, 10.5) : [],
      hitBox,
    ];
  }
  const statusY = console ? y + height - 22 : y + height * 0.7;
  return [
    ...face,
    drawDynamicTextAnchor('name', x + 5, y + 2.5, width - 10, statusY - y - 9.5),
    drawLed('status', x + 9.5, statusY, 3.4),
    drawDynamicTextAnchor('status', x + 17, statusY - 7.5, width - 20, 15),
    console ? drawDynamicTextAnchor('screen', x + width - 38, y + height - 14, 34, 11.5) : [],
    hitBox,
  ];
}

/** Draws the rear of a power supply, with its fan, inlet and LED. */
export function drawPowerSupply(
  key: string,
  x: number,
  y: number,
  height: number,
  lane: HorizontalCableStrip,
): ShapeTree {
  const middle = y + height * 0.46;
  const isLow = height < 40;
  return drawRemovable(
    key,
    [x, y, 70, height],
    [
      drawRaisedPanel(x, y, 70, height),
      isLow ? drawLabelAnchor(key, x + 17, y + 6.2, 8) : drawLabelAnchor(key, x + 55, y + 8.8, 10),
      framedFan(
        x + 19 + (isLow ? 0 : 4),
        middle + (isLow ? 5.5 : 2),
        isLow ? 7.6 : Math.min(20, height * 0.29),
      ),
      drawPowerInlet(key, x + 44.5, isLow ? y + 4 : middle - 8, 21, isLow ? 20 : 22, lane),
      isLow ? drawLed(key, x + 34.5, y + 6.2, 2.4) : drawLed(key, x + 38, y + 8.8, 2.8),
      isLow ? [] : rect(x + 45, y + height - 7, 20, 4, { rx: 2, fill: '#9b3550' }),
    ],
  );
}

function framedFan(cx: number, cy: number, r: number): ShapeTree {
  // A square frame with rounded corners keeps the fan from looking pasted on.
  return [
    drawRecessedPanel(cx - r - 1.5, cy - r - 1.5, 2 * r + 3, 2 * r + 3),
    reusableShape(`fan-${formatCoordinate(r)}`, cx, cy, () => fanShape(r)),
  ];
}

function fanShape(r: number): ShapeTree {
  const arm = formatCoordinate(r * 0.69);
  const blades = Array.from({ length: 7 }, (_, index) =>
    path(
      `M0 0q${formatCoordinate(r * 0.6)} ${formatCoordinate(-r * 0.42)} ${formatCoordinate(r * 0.34)} ${formatCoordinate(-r * 0.86)}q${formatCoordinate(-r * 0.36)} ${formatCoordinate(r * 0.3)} ${formatCoordinate(-r * 0.34)} ${formatCoordinate(r * 0.86)}Z`,
      {
        fill: '#333e46',
        transform: `rotate(${Math.round((360 / 7) * index)})`,
      },
    ),
  );
  const rings = [0.97, 0.72, 0.47].map((part) =>
    circle(0, 0, r * part, {
      fill: 'none',
      stroke: '#85939d',
      'stroke-opacity': 0.8,
      'stroke-width': 0.8,
    }),
  );
  return [
    circle(0, 0, r, { fill: '#06080a' }),
    blades,
    circle(0, 0, r * 0.28, { fill: 'url(#hub)' }),
    rings,
    svgElement('path', {
      d: `M-${arm} -${arm}L${arm} ${arm}M${arm} -${arm}L-${arm} ${arm}`,
      stroke: '#85939d',
      'stroke-opacity': 0.8,
      'stroke-width': 0.8,
    }),
  ];
}
