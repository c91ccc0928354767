import type { RectMm } from '#rack/model';
import { MONO_FONT } from './colors.ts';

type Context = CanvasRenderingContext2D;

/** Text smaller than this would be illegible, so it is not drawn. */
const MIN_FONT_PX = 5;

/** Returns the largest font size at which the text fits. IBM Plex Mono characters are 0.6 em wide. */
export function fitFontSize(caption: string, area: RectMm, maxSize: number): number {
  return Math.min(maxSize, area.height * 0.82, area.width / (Math.max(1, caption.length) * 0.602));
}

/** Draws text at the largest size that fits the area. */
export function drawFittedText(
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

export function drawText(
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
