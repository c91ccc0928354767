/** A canvas and its 2D context. The context is null if the browser does not provide one. */
export interface CpuCanvas {
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D | null;
}

/**
 * Creates a canvas that is rendered on the CPU. An accelerated canvas must be read back before it can become a
 * texture, and it is far slower where the GPU is emulated.
 */
export function createCpuCanvas(width: number, height: number): CpuCanvas {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(width));
  canvas.height = Math.max(1, Math.round(height));
  return { canvas, context: canvas.getContext('2d', { willReadFrequently: true }) };
}

/** Returns the device pixel ratio, clamped to the range 1 to 2. */
export function getClampedPixelRatio(): number {
  return Math.min(2, Math.max(1, window.devicePixelRatio || 1));
}
