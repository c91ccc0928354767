import type { RectMm } from './anchor-types.ts';
import type { Point } from './cable-routes.ts';

/** The transform from room coordinates to canvas pixels: `canvas = room * zoom + offset`. */
export interface Viewport {
  readonly zoom: number;
  readonly x: number;
  readonly y: number;
}

/** Width and height in canvas pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The maximum zoom, in canvas pixels per mm at a device pixel ratio of 1. */
export const MAX_ZOOM = 6;

/**
 * Fits and centers the room on the canvas. Offsets are whole pixels so that prerendered images stay sharp.
 */
export function fitRoom(room: Size, canvas: Size): Viewport {
  const zoom = Math.min(canvas.width / room.width, canvas.height / room.height);
  return {
    zoom,
    x: Math.round((canvas.width - room.width * zoom) / 2),
    y: Math.round((canvas.height - room.height * zoom) / 2),
  };
}

/** Fits and centers an area of the room on the canvas, with a small margin. */
export function fitBox(box: RectMm, room: Size, canvas: Size, maxZoom: number): Viewport {
  const zoom = Math.min(maxZoom, (canvas.width * 0.94) / box.width, (canvas.height * 0.94) / box.height);
  return clampViewport(
    {
      zoom,
      x: canvas.width / 2 - (box.x + box.width / 2) * zoom,
      y: canvas.height / 2 - (box.y + box.height / 2) * zoom,
    },
    room,
    canvas,
    maxZoom,
  );
}

/** Zooms while keeping the canvas point `at` fixed. */
export function zoomAtPoint(
  view: Viewport,
  factor: number,
  at: Point,
  room: Size,
  canvas: Size,
  maxZoom: number,
): Viewport {
  const min = fitRoom(room, canvas).zoom;
  const zoom = Math.min(Math.max(view.zoom * factor, min), Math.max(maxZoom, min));
  const scale = zoom / view.zoom;
  return clampViewport(
    { zoom, x: at.x - (at.x - view.x) * scale, y: at.y - (at.y - view.y) * scale },
    room,
    canvas,
    maxZoom,
  );
}

/**
 * Clamps the zoom between the whole-room view and `maxZoom`, and limits panning to the area that the
 * whole-room view covers. This lets the user zoom in on any point, including the wall, without the view
 * shifting.
 */
export function clampViewport(view: Viewport, room: Size, canvas: Size, maxZoom: number): Viewport {
  const fit = fitRoom(room, canvas);
  const zoom = Math.min(Math.max(view.zoom, fit.zoom), Math.max(maxZoom, fit.zoom));
  const scale = zoom / fit.zoom;
  return {
    zoom,
    x: clampAxis(view.x, fit.x * scale, canvas.width, scale),
    y: clampAxis(view.y, fit.y * scale, canvas.height, scale),
  };
}

/** Converts canvas pixels to room coordinates (mm). */
export function canvasToRoom(view: Viewport, point: Point): Point {
  return { x: (point.x - view.x) / view.zoom, y: (point.y - view.y) / view.zoom };
}

/** Converts room coordinates (mm) to canvas pixels. */
export function roomToCanvas(view: Viewport, point: Point): Point {
  return { x: point.x * view.zoom + view.x, y: point.y * view.zoom + view.y };
}

/**
 * Interpolates between viewports for `t` from 0 to 1. Zoom changes geometrically so that it looks uniform.
 */
export function interpolateViewport(from: Viewport, to: Viewport, t: number): Viewport {
  const eased = t * t * (3 - 2 * t);
  const zoom = from.zoom * (to.zoom / from.zoom) ** eased;
  const fraction = to.zoom === from.zoom ? eased : (zoom - from.zoom) / (to.zoom - from.zoom);
  return { zoom, x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

/**
 * Clamps the pan offset on one axis to the area that the whole-room view covers. `origin` is the room's
 * offset within that view after it is enlarged by `scale`.
 */
function clampAxis(offset: number, origin: number, canvas: number, scale: number): number {
  const min = Math.round(origin + canvas - canvas * scale);
  return Math.min(Math.round(origin), Math.max(min, Math.round(offset)));
}
