import { Display, type GameObjects } from 'phaser';
import {
  type CableKind,
  type CableTargetResult,
  type CartLayout,
  cableThickness,
  createHangingCurve,
  findClickableArea,
  type GestureContext,
  getCenter,
  getPlaceArea,
  getPowerHoldProgress,
  type HitTestResult,
  inflateRect,
  POWER_BUTTON_HOLD_MS,
  type Point,
  type PortId,
  type RectMm,
  type RoomLayout,
} from '#rack/model';
import { getPlugArt } from './cable-sprites.ts';
import { cableColors } from './colors.ts';
import { DEPTH } from './depths.ts';
import { getOutlineSprite } from './outline-sprite.ts';
import type { RoomState } from './room-sprites.ts';
import type { Sprite } from './sprite-layer.ts';
import type { TooltipLine } from './tooltip.ts';
import { getDropTooltip, getHoverTooltip, getPowerHoldTooltip } from './tooltips.ts';

/** The room's response to the pointer. */
export interface Feedback {
  readonly sprites: readonly Sprite[];
  /** Sprites above the cart, positioned in CSS pixels. */
  readonly hudSprites?: readonly Sprite[];
  readonly tooltip: readonly TooltipLine[];
  /** A CSS cursor. */
  readonly cursor: string;
  readonly heldCable?: { readonly kind: CableKind; readonly points: readonly Point[] };
}

export const NO_FEEDBACK: Feedback = { sprites: [], tooltip: [], cursor: 'default' };

const HELD_PLUG = { width: 27, height: 22 };
const HOLD_RING = { radius: 24, steps: 64 };

export function getHoverFeedback(hit: HitTestResult, cart: CartLayout | null, state: RoomState): Feedback {
  const { layout, viewModel, highlight, text } = state;
  const area = findHoverArea(hit, layout);
  const cell = cart?.cells.find(
    ({ item }) => hit.kind === 'cartItem' && item.id === hit.item && item.isAvailable,
  );
  // A click on the tray removes the selected part.
  const tray =
    highlight.part !== undefined && layout.parts.get(highlight.part)?.isPresent ? cart?.tray : null;
  const isMovable =
    cell !== undefined ||
    (hit.kind === 'part' && cart?.tray != null && layout.parts.get(hit.part)?.isPresent);
  const isInert =
    hit.kind === 'background' || hit.kind === 'device' || (hit.kind === 'cart' && hit.control === null);
  return {
    sprites: area === undefined ? [] : [getOutlineSprite('hover', area, 'hover', 1.4)],
    hudSprites: [
      ...(cell === undefined ? [] : [getOutlineSprite('hover', cell, 'hover', 1.2)]),
      ...(tray == null ? [] : [getOutlineSprite('tray', tray, 'legal', 1.6)]),
    ],
    tooltip: getHoverTooltip(hit, viewModel, text),
    cursor: isMovable ? 'grab' : isInert ? 'default' : 'pointer',
  };
}

function findHoverArea(hit: HitTestResult, layout: RoomLayout): RectMm | undefined {
  if (hit.kind === 'port' || hit.kind === 'part') return getPlaceArea(layout, hit);
  return hit.kind === 'systemDisk' || hit.kind === 'breaker'
    ? findClickableArea(layout, hit.device, hit.kind)
    : undefined;
}

/** Shows the progress toward a forced power-off. */
export function getPowerHoldFeedback(
  hit: HitTestResult,
  heldMs: number,
  reducedMotion: boolean,
  { layout, viewModel, text }: RoomState,
): Feedback {
  const button = hit.kind === 'power' ? findClickableArea(layout, hit.device, 'power') : undefined;
  if (button === undefined) return NO_FEEDBACK;
  const { radius, steps } = HOLD_RING;
  const progress = Math.round(getPowerHoldProgress(heldMs, reducedMotion) * steps) / steps;
  const paint = (context: CanvasRenderingContext2D) => {
    for (const [color, width, end] of [
      ['rgba(8,12,16,0.85)', 11, 1],
      ['#4d5b66', 6, 1],
      ['#ffab2e', 6, progress],
    ] as const) {
      context.strokeStyle = color;
      context.lineWidth = width;
      context.beginPath();
      context.arc(0, 0, radius, -Math.PI / 2, (end * 2 - 0.5) * Math.PI);
      context.stroke();
    }
  };
  const art = {
    key: `hold ${progress}`,
    bounds: inflateRect({ x: 0, y: 0, width: 0, height: 0 }, radius + 6),
    paint,
  };
  const seconds = Math.max(1, Math.ceil((POWER_BUTTON_HOLD_MS - heldMs) / 1000));
  return {
    sprites: [{ id: 'hold', ...getCenter(button), depth: DEPTH.held, art }],
    tooltip: getPowerHoldTooltip(button.device, seconds, viewModel, text),
    cursor: 'pointer',
  };
}

/** Outlines the ports that accept the held cable, which runs to `pointer` or snaps to the port under it. */
export function getCableFeedback(
  { fixedPort, over, lifted, shelf }: GestureContext,
  targets: ReadonlyMap<PortId, CableTargetResult>,
  pointer: Point,
  { layout, viewModel, text }: RoomState,
): Feedback {
  const from = fixedPort === null ? undefined : layout.ports.get(fixedPort);
  if (from === undefined) return NO_FEEDBACK;
  const aim = over.kind === 'port' ? targets.get(over.port) : undefined;
  const outlined = [...targets.values()].filter((target) => target.ok || target === aim);
  const outlines = outlined.flatMap((target) => {
    const port = layout.ports.get(target.port);
    const weight = target === aim ? 2.4 : 1.4;
    return port === undefined
      ? []
      : [getOutlineSprite(port.id, port, target.ok ? 'legal' : 'illegal', weight)];
  });
  const kind = lifted?.cableKind ?? (shelf === 'auto' ? ((aim ?? outlined[0])?.cableKind ?? 'lan') : shelf);
  const socket = aim?.ok === true ? layout.ports.get(aim.port) : undefined;
  const end = socket === undefined ? pointer : getCenter(socket);
  return {
    sprites: [
      ...outlines,
      { id: 'fixed plug', ...getCenter(from), depth: DEPTH.held, art: getPlugArt(kind, from) },
      { id: 'held plug', x: end.x, y: end.y, depth: DEPTH.held, art: getPlugArt(kind, HELD_PLUG) },
    ],
    tooltip: aim === undefined ? [] : getDropTooltip(aim, viewModel, text),
    cursor: 'crosshair',
    heldCable: { kind, points: createHangingCurve(getCenter(from), end) },
  };
}

/** Draws the held cable, whose shape changes too often to be baked. */
export function drawHeldCable(graphics: GameObjects.Graphics, cable: Feedback['heldCable']): void {
  graphics.clear();
  if (cable === undefined) return;
  const { dark, body, gloss } = cableColors[cable.kind];
  const thickness = cableThickness[cable.kind];
  for (const [color, width, alpha, offset] of [
    ['#000000', thickness + 2, 0.3, 4],
    [dark, thickness, 1, 0],
    [body, thickness - 1.6, 1, -0.3],
    [gloss, thickness * 0.2, 0.75, -thickness * 0.2],
  ] as const) {
    graphics.lineStyle(width, Display.Color.HexStringToColor(color).color, alpha).beginPath();
    for (const [index, { x, y }] of cable.points.entries())
      graphics[index === 0 ? 'moveTo' : 'lineTo'](x, y + offset);
    graphics.strokePath();
  }
}
