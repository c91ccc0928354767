import {
  containsRect,
  type DeviceView,
  getDeviceAnchors,
  getPortAnchors,
  type RackSide,
  type RectMm,
} from '#rack/model';
import { statusColors } from './colors.ts';
import { paintDeviceDrawing } from './draw-art.ts';
import { paintBayLabels, paintPowerDisplay, paintTrippedBreaker } from './paint-panels.ts';
import { drawFittedText, drawText, fitFontSize } from './paint-text.ts';
import type { RackTranslator } from './rack-text.ts';

type Context = CanvasRenderingContext2D;

/** A name smaller than this, in pixels, is enlarged to replace the status text. The LED shows the status. */
const MIN_NAME_PX = 8.5;
const MAX_NAME_SIZE = 20;
/** A longer name shows only its end until the room is zoomed far enough to read all of it. */
const SHORT_NAME_LENGTH = 8;

/**
 * Paints a device without its parts. It dims an unpowered device, matches the drawn sockets to its actual ports (rear),
 * and outlines a failed system disk (front).
 */
export function paintChassis(context: Context, device: DeviceView, box: RectMm, side: RackSide): void {
  context.fillStyle = 'rgba(0,0,0,0.5)';
  context.fillRect(box.x + 2, box.y + box.height, box.width - 4, 2.5);
  paintDeviceDrawing(
    context,
    device,
    side,
    box.x,
    box.y,
    device.parts.map(({ slot }) => slot),
  );
  if (!device.powered) {
    context.fillStyle = 'rgba(4,7,10,0.42)';
    context.fillRect(box.x + 15, box.y, box.width - 30, box.height);
  }
  if (side === 'rear') paintSockets(context, device, box);
  else if (device.systemDisk === 'dead') paintDeadDisk(context, device, box);
}

/** Outlines the bay of a failed disk, because its LED is off while the server has no power. */
function paintDeadDisk(context: Context, device: DeviceView, box: RectMm): void {
  const bay = getDeviceAnchors(device, 'front').hits['systemDisk'];
  if (bay === undefined) return;
  context.strokeStyle = '#ff9d1c';
  context.lineWidth = 2;
  context.strokeRect(box.x + bay.x, box.y + bay.y, bay.width, bay.height);
}

/**
 * Covers drawn ports that the device lacks, and adds a generic socket for each port that the drawing lacks.
 */
function paintSockets(context: Context, device: DeviceView, box: RectMm): void {
  const { ports: drawn, parts } = getDeviceAnchors(device, 'rear');
  const present = new Set(device.ports.flatMap(({ key, isRemoved }) => (isRemoved ? [] : key)));
  const isInSlot = (socket: RectMm) =>
    device.parts.some(({ slot }) => parts[slot] !== undefined && containsRect(parts[slot], socket));
  for (const [key, socket] of Object.entries(drawn)) {
    if (present.has(key) || isInSlot(socket)) continue;
    const x = box.x + socket.x;
    const y = box.y + socket.y;
    context.fillStyle = '#1c2329';
    context.fillRect(x - 0.5, y - 0.5, socket.width + 1, socket.height + 1);
    context.fillStyle = '#3a454e';
    context.fillRect(x + 0.6, y + 0.6, socket.width - 1.2, socket.height - 1.2);
    context.fillStyle = 'rgba(255,255,255,0.16)';
    context.fillRect(x + 0.6, y + 0.6, socket.width - 1.2, 0.8);
  }
  const all = getPortAnchors(device);
  for (const port of device.ports) {
    const socket = all[port.key];
    if (socket === undefined || drawn[port.key] !== undefined) continue;
    context.fillStyle = '#9aa8b3';
    context.fillRect(box.x + socket.x, box.y + socket.y, socket.width, socket.height);
    context.fillStyle = '#05070a';
    context.fillRect(box.x + socket.x + 2, box.y + socket.y + 2, socket.width - 4, socket.height - 4);
  }
}

/** Paints a device's labels. `zoom` is in pixels per mm. */
export function paintDeviceLabels(
  context: Context,
  device: DeviceView,
  box: RectMm,
  side: RackSide,
  zoom: number,
  text: RackTranslator,
): void {
  const { labels, slots, hits, parts } = getDeviceAnchors(device, side);
  context.textBaseline = 'middle';
  context.textAlign = 'center';
  const shown = new Map(device.ports.map((port) => [port.key, port.label]));
  for (const [key, label] of Object.entries(labels)) {
    const caption = shown.get(key);
    if (caption !== undefined)
      drawText(context, caption, box.x + label.x, box.y + label.y, label.size, '#e3ecf2', zoom, 500);
  }
  context.textAlign = 'left';
  paintPlate(context, device, box, slots, zoom, text);
  if (slots['lcd'] !== undefined && device.power !== null && device.powered && device.status !== 'fault')
    paintPowerDisplay(context, device, device.power, at(box, slots['lcd']), zoom, text);
  if (hits['breaker'] !== undefined && device.status === 'tripped')
    paintTrippedBreaker(context, at(box, hits['breaker']));
  paintBayLabels(context, device.bayGroups, parts, zoom, text);
  device.disks.forEach((disk, index) => {
    const area = slots[`disk${index + 1}`];
    if (area !== undefined && disk.letter !== '')
      drawFittedText(context, `${disk.letter}:`, at(box, area), '#e3ecf2', zoom, 600, 11);
  });
}

/** Paints the name, status text and screen button. A name too small to read also uses the status line. */
function paintPlate(
  context: Context,
  device: DeviceView,
  box: RectMm,
  slots: Readonly<Record<string, RectMm>>,
  zoom: number,
  text: RackTranslator,
): void {
  const { name, status, screen } = slots;
  const fault = device.led === 'fault';
  const color = fault ? '#ff9b9b' : device.powered ? '#f4f9fc' : '#aebdc8';
  if (name !== undefined) {
    const isTooSmall = (caption: string) => fitFontSize(caption, name, MAX_NAME_SIZE) * zoom < MIN_NAME_PX;
    const isShortened = device.name.length > SHORT_NAME_LENGTH && isTooSmall(device.name);
    const shown = isShortened ? `…${device.name.slice(2 - SHORT_NAME_LENGTH)}` : device.name;
    if (isTooSmall(shown) && status !== undefined && status.x === name.x) {
      const both = { ...name, height: status.y + status.height - name.y };
      drawFittedText(context, shown, at(box, both), color, zoom, 600, MAX_NAME_SIZE);
    } else {
      drawFittedText(context, shown, at(box, name), color, zoom, 600, MAX_NAME_SIZE);
      if (status !== undefined) {
        // The rear of a PDU has no space for a display.
        const watts = device.status === 'on' && slots['lcd'] === undefined ? device.power?.watts : undefined;
        const caption = watts === undefined ? text(`status.${device.status}`) : text('lcd.watts', { watts });
        drawFittedText(context, caption, at(box, status), statusColors[device.status], zoom, 600, 12);
      }
    }
  }
  if (screen !== undefined && device.hasConsole) paintScreenButton(context, at(box, screen), zoom, text);
}

/** Paints the button that opens the server screen. It has a monitor icon, and a label if there is space. */
function paintScreenButton(context: Context, box: RectMm, zoom: number, text: RackTranslator): void {
  context.fillStyle = '#15384f';
  context.strokeStyle = '#6db9e8';
  context.lineWidth = 0.9;
  context.beginPath();
  context.roundRect(box.x, box.y, box.width, box.height, 2);
  context.fill();
  context.stroke();
  const [x, y] = [box.x + (box.width < 20 ? 3 : 4.5), box.y + box.height * 0.2];
  const [width, height] = [10, box.height * 0.42];
  context.fillStyle = '#9fd6f7';
  context.fillRect(x, y, width, height);
  context.fillStyle = '#0d2536';
  context.fillRect(x + 1, y + 1, width - 2, height - 2);
  context.fillStyle = '#9fd6f7';
  context.fillRect(x + width / 2 - 0.7, y + height, 1.4, 1.6);
  context.fillRect(x + 2, y + height + 1.5, width - 4, 1.1);
  if (box.width < 20) return;
  const area = { x: box.x + 17, y: box.y, width: box.width - 18, height: box.height };
  drawFittedText(context, text('plate.screen'), area, '#c9eaff', zoom, 600, 8.4);
}

function at(box: RectMm, area: RectMm): RectMm {
  return { x: box.x + area.x, y: box.y + area.y, width: area.width, height: area.height };
}
