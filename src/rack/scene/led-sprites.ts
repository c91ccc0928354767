import { isBlinking, isLitAtBlinkStep, type Led, type LedState } from '#rack/model';
import { ledColors } from './colors.ts';
import { DEPTH } from './depths.ts';
import type { Sprite } from './sprite-layer.ts';

type LitState = Exclude<LedState, 'off'>;

/** The radius of an LED's glow, as a multiple of its own. */
const GLOW = 3.3;

/** With reduced motion, a flashing LED stays lit and has a ring around it. */
export function getLedSprite(led: Led, reducedMotion: boolean): Sprite {
  const { key, x, y, r, state } = led;
  const hasRing = reducedMotion && (state === 'flashingGreen' || state === 'flashingAmber');
  const reach = r * GLOW;
  return {
    id: key,
    x,
    y,
    depth: DEPTH.led,
    art: {
      key: `led ${state} ${r} ${hasRing}`,
      bounds: { x: -reach, y: -reach, width: 2 * reach, height: 2 * reach },
      // The extra pixel keeps an LED visible in the whole-room view.
      paint: (context, zoom) => paintLed(context, state, r + 1 / zoom / GLOW, hasRing),
    },
    ...(isBlinking(led) && !reducedMotion ? { isLit: (step: number) => isLitAtBlinkStep(led, step) } : {}),
  };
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
  const isAmber = state === 'warning' || state === 'flashingAmber';
  if (isAmber) context.rotate(Math.PI / 4);
  context.fillStyle = core;
  context.beginPath();
  if (state === 'fault' || isAmber) context.rect(-r * 1.05, -r * 1.05, r * 2.1, r * 2.1);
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
