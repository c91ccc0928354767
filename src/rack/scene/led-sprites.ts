import { getBounds, inflateRect, isBlinking, isLitAtBlinkStep, type Led, type LedState } from '#rack/model';
import { ledColors } from './colors.ts';
import { DEPTH } from './depths.ts';
import type { Sprite } from './sprite-layer.ts';

type LitState = Exclude<LedState, 'off'>;

/** The radius of an LED's glow, as a multiple of its own. */
const GLOW = 3.3;
/** An LED that needs attention keeps a radius of this many pixels, up to `MAX_ALERT_RADIUS` mm. */
const ALERT_RADIUS_PX = 2.4;
const MAX_ALERT_RADIUS = 6;

const isAmber = (state: LitState): boolean => state === 'warning' || state === 'flashingAmber';
const isAlert = (state: LitState): boolean => state === 'fault' || isAmber(state);

/**
 * Returns an image for each blinking LED, and one for the steady LEDs of each device. With reduced motion, all
 * LEDs are steady.
 */
export function listLedSprites(leds: readonly Led[], reducedMotion: boolean): readonly Sprite[] {
  const blinking = leds.filter((led) => isBlinking(led) && !reducedMotion);
  const steady = leds.filter((led) => !isBlinking(led) || reducedMotion);
  return [
    ...[...new Set(steady.map(({ device }) => device))].map((id) =>
      getLedSprite(
        `leds ${id}`,
        steady.filter(({ device }) => device === id),
        reducedMotion,
      ),
    ),
    ...blinking.map((led) => ({
      ...getLedSprite(led.key, [led], false),
      // A room can have a hundred activity LEDs, so they are cached with the hardware while the camera moves.
      depth: led.state === 'activity' ? DEPTH.led : DEPTH.flashingLed,
      isLit: (step: number) => isLitAtBlinkStep(led, step),
    })),
  ];
}

/** With reduced motion, a ring marks an LED that would flash. */
function getLedSprite(id: string, leds: readonly Led[], reducedMotion: boolean): Sprite {
  const { x, y } = getBounds(leds);
  const placed = leds.map(({ state, r, ...at }) => ({ state, r, x: at.x - x, y: at.y - y }));
  const paint = (context: CanvasRenderingContext2D, zoom: number) => {
    for (const { state, r, ...at } of placed) {
      context.save();
      context.translate(at.x, at.y);
      const alertRadius = isAlert(state) ? Math.min(ALERT_RADIUS_PX / zoom, MAX_ALERT_RADIUS) : 0;
      // The extra pixel keeps an LED visible in the whole-room view.
      const radius = Math.max(r + 1 / zoom / GLOW, alertRadius);
      paintLed(context, state, radius, reducedMotion && state.startsWith('flashing'));
      context.restore();
    }
  };
  const bounds = inflateRect(
    getBounds(placed),
    GLOW * Math.max(...leds.map(({ state, r }) => (isAlert(state) ? MAX_ALERT_RADIUS : r))),
  );
  return { id, x, y, depth: DEPTH.led, art: { key: JSON.stringify([placed, reducedMotion]), bounds, paint } };
}

/** Paints an LED's glow and core. Fault and warning LEDs can be recognized by their shapes. */
function paintLed(context: CanvasRenderingContext2D, state: LitState, r: number, hasRing: boolean): void {
  const { core, glow } = ledColors[state];
  const reach = r * GLOW;
  const halo = context.createRadialGradient(0, 0, 0, 0, 0, reach);
  halo.addColorStop(0, `${glow}b8`);
  halo.addColorStop(0.35, `${glow}55`);
  halo.addColorStop(0.7, `${glow}14`);
  halo.addColorStop(1, `${glow}00`);
  context.fillStyle = halo;
  context.fillRect(-reach, -reach, 2 * reach, 2 * reach);
  if (isAmber(state)) context.rotate(Math.PI / 4);
  context.fillStyle = core;
  context.beginPath();
  if (isAlert(state)) context.rect(-r * 1.05, -r * 1.05, r * 2.1, r * 2.1);
  else context.arc(0, 0, r * 0.92, 0, Math.PI * 2);
  context.fill();
  context.fillStyle = 'rgba(255,255,255,0.85)';
  context.beginPath();
  context.arc(-r * 0.18, -r * 0.22, r * 0.4, 0, Math.PI * 2);
  context.fill();
  if (!hasRing) return;
  context.strokeStyle = core;
  context.lineWidth = r * 0.35;
  context.beginPath();
  context.arc(0, 0, r * 2.1, 0, Math.PI * 2);
  context.stroke();
}
