import type { Size } from '#rack/model';
import { type SoftCanvas, softCanvas } from './painted-texture.ts';

/** Canvases preallocated for the whole-room layer. */
const opened: SoftCanvas[] = [];

/**
 * Preallocates two window-sized canvases for the first scene. The browser allocates canvas memory on the
 * first draw call, which takes a few milliseconds, so the preload script does this while the page is idle.
 */
export function openSheets({ width, height }: Size): void {
  for (const sheet of [softCanvas(width, height), softCanvas(width, height)]) {
    sheet.context?.clearRect(0, 0, 1, 1);
    opened.push(sheet);
  }
}

/** Returns a preallocated canvas, or a new one if none is left. */
export function takeSheet(): SoftCanvas {
  return opened.pop() ?? softCanvas(1, 1);
}
