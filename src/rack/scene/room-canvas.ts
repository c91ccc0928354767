/** A detached canvas and its WebGL context. */
export interface CanvasWithWebGlContext {
  readonly canvas: HTMLCanvasElement;
  readonly context: WebGLRenderingContext;
}

declare global {
  interface Window {
    /** The canvas that `scripts/vite/preload-rack-room.ts` creates for the first scene. */
    clusterRoomCanvas?: CanvasWithWebGlContext | null;
  }
}

/** Returns the preloaded canvas or creates a new one. Returns null if WebGL is unavailable. */
export function acquireWebGlCanvas(): CanvasWithWebGlContext | null {
  const preloaded = window.clusterRoomCanvas;
  delete window.clusterRoomCanvas;
  return preloaded ?? createWebGlCanvas(getClampedPixelRatio());
}

/**
 * Returns the device pixel ratio, clamped to the range 1 to 2. This function is serialized into the preload
 * script, so keep it self-contained.
 */
export function getClampedPixelRatio(): number {
  return Math.min(2, Math.max(1, window.devicePixelRatio || 1));
}

/**
 * Creates a canvas as large as the window, which is the maximum size of a scene. This function is serialized
 * into the preload script, so it cannot refer to anything else in this module.
 */
export function createWebGlCanvas(ratio: number): CanvasWithWebGlContext | null {
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(window.innerWidth * ratio);
  canvas.height = Math.round(window.innerHeight * ratio);
  // The scene only blends soft-edged sprites, so it needs no antialiasing, depth buffer or stencil buffer.
  const context = canvas.getContext('webgl', { alpha: true, antialias: false, depth: false, stencil: false });
  return context === null ? null : { canvas, context };
}
