import type { Size } from '#rack/model';
import { type CpuCanvas, createCpuCanvas } from './painted-texture.ts';

/** Canvases preallocated for the whole-room layer. */
const pool: CpuCanvas[] = [];

/**
 * Preallocates two window-sized canvases for the first scene. The browser allocates canvas memory on the
 * first draw call, which takes a few milliseconds, so the preload script does this while the page is idle.
 */
export function preallocateLayerCanvases({ width, height }: Size): void {
  for (const surface of [createCpuCanvas(width, height), createCpuCanvas(width, height)]) {
    surface.context?.clearRect(0, 0, 1, 1);
    pool.push(surface);
  }
}

/** Returns a preallocated canvas, or a new one if none is left. */
export function acquireLayerCanvas(): CpuCanvas {
  return pool.pop() ?? createCpuCanvas(1, 1);
}
