/** A detached canvas and its WebGL context. */
export interface CanvasWithWebGlContext {
  readonly canvas: HTMLCanvasElement;
  readonly context: WebGLRenderingContext;
}

/** Returns the device pixel ratio, clamped to the range 1 to 2. */
export function getClampedPixelRatio(): number {
  return Math.min(2, Math.max(1, window.devicePixelRatio || 1));
}

/** Creates a canvas as large as the window, the maximum size of a scene. Returns null without WebGL. */
export function createWebGlCanvas(): CanvasWithWebGlContext | null {
  const ratio = getClampedPixelRatio();
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(window.innerWidth * ratio);
  canvas.height = Math.round(window.innerHeight * ratio);
  // The scene only blends soft-edged sprites, so it needs no antialiasing, depth buffer or stencil buffer.
  const context = canvas.getContext('webgl', { alpha: true, antialias: false, depth: false, stencil: false });
  return context === null ? null : { canvas, context };
}
