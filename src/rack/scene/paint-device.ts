import { type DeviceView, getDeviceAnchors, getPortAnchors, type RackSide, type RectMm } from '#rack/model';
import { MONO_FONT, statusColors } from './colors.ts';
import { paintDeviceDrawing } from './draw-art.ts';
import type { RackTranslator } from './rack-text.ts';

type Context = CanvasRenderingContext2D;

/** Text smaller than this would be illegible, so it is not drawn. */
const MIN_FONT_PX = 5;
/** A name smaller than this, in pixels, is enlarged to replace the status text. The LED shows the status. */
const MIN_NAME_PX = 8.5;
const MAX_NAME_SIZE = 20;

/**
 * Paints a device's drawing. It dims an unpowered device, matches the drawn sockets to its actual ports (rear),
 * and outlines a failed system disk (front).
 */
export function paintChassis(context: Context, device: DeviceView, box: RectMm, side: RackSide): void {
  context.fillStyle = 'rgba(0,0,0,0.5)';
  context.fillRect(box.x + 2, box.y + box.height, box.width - 4, 2.5);
  paintDeviceDrawing(context, device, side, box.x, box.y);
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
  const drawn = getDeviceAnchors(device, 'rear').ports;
  const present = new Set(device.ports.map((port) => port.key));
  for (const [key, socket] of Object.entries(drawn)) {
    if (present.has(key)) continue;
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
  const { labels, slots } = getDeviceAnchors(device, side);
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
  if (slots['lcd'] !== undefined && device.powered)
    paintLcd(context, device, at(box, slots['lcd']), zoom, text);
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
    const isTiny = fitFontSize(device.name, name, MAX_NAME_SIZE) * zoom < MIN_NAME_PX;
    if (isTiny && status !== undefined && status.x === name.x) {
      const both = { ...name, height: status.y + status.height - name.y };
      drawFittedText(context, device.name, at(box, both), color, zoom, 600, MAX_NAME_SIZE);
    } else {
      drawFittedText(context, device.name, at(box, name), color, zoom, 600, MAX_NAME_SIZE);
      if (status !== undefined) {
        const caption = text(`status.${device.status}`);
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

function paintLcd(
  context: Context,
  device: DeviceView,
  box: RectMm,
  zoom: number,
  text: RackTranslator,
): void {
  const glow = context.createLinearGradient(0, box.y, 0, box.y + box.height);
  const isOnBattery = device.batteryEndsAtMs !== undefined;
  glow.addColorStop(0, isOnBattery ? 'rgba(255,150,20,0.45)' : 'rgba(70,255,150,0.14)');
  glow.addColorStop(1, isOnBattery ? 'rgba(255,150,20,0.3)' : 'rgba(70,255,150,0.05)');
  context.fillStyle = glow;
  context.fillRect(box.x - 4, box.y - 2, box.width + 8, box.height + 4);
  const half = { ...box, height: box.height / 2 };
  if (device.batteryEndsAtMs !== undefined) {
    const until = text('lcd.until', { time: new Date(device.batteryEndsAtMs).toISOString().slice(11, 16) });
    drawFittedText(context, text('lcd.onBattery'), half, '#ffc857', zoom, 600, 13);
    drawFittedText(context, until, { ...half, y: half.y + half.height }, '#ffc857', zoom, 600, 13);
    return;
  }
  const load = device.loadPercent ?? 0;
  drawFittedText(context, text('lcd.load', { percent: load }), half, '#6dffae', zoom, 600, 13);
  const bars = 12;
  const lit = Math.round((load / 100) * bars);
  for (let bar = 0; bar < bars; bar += 1) {
    context.fillStyle = bar < lit ? '#4be38d' : 'rgba(75,227,141,0.18)';
    context.fillRect(
      box.x + (box.width / bars) * bar,
      box.y + box.height * 0.62,
      box.width / bars - 1.6,
      box.height * 0.28,
    );
  }
}

function at(box: RectMm, area: RectMm): RectMm {
  return { x: box.x + area.x, y: box.y + area.y, width: area.width, height: area.height };
}

/** Returns the largest font size at which the text fits. IBM Plex Mono characters are 0.6 em wide. */
function fitFontSize(caption: string, area: RectMm, maxSize: number): number {
  return Math.min(maxSize, area.height * 0.82, area.width / (Math.max(1, caption.length) * 0.602));
}

/** Draws text at the largest size that fits the area. */
function drawFittedText(
  context: Context,
  caption: string,
  area: RectMm,
  color: string,
  zoom: number,
  weight: number,
  maxSize: number,
): void {
  const size = fitFontSize(caption, area, maxSize);
  drawText(context, caption, area.x, area.y + area.height / 2, size, color, zoom, weight);
}

function drawText(
  context: Context,
  caption: string,
  x: number,
  y: number,
  size: number,
  color: string,
  zoom: number,
  weight: number,
): void {
  if (size * zoom < MIN_FONT_PX) return;
  context.font = `${weight} ${size}px ${MONO_FONT}`;
  context.fillStyle = color;
  context.fillText(caption, x, y + size * 0.04);
}
