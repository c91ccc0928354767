import type { HitTestResult } from './layout.ts';
import type { RackIntent } from './view-model.ts';

/** An event that the gesture machine emits: a user action, or the reason why a port or place rejected one. */
export type GestureOutput =
  | { readonly type: 'intent'; readonly intent: RackIntent }
  | { readonly type: 'refused'; readonly note: string }
  | { readonly type: 'cartControl'; readonly control: 'title' | 'pager' | 'tray' };

const deviceIntents = {
  systemDisk: 'replaceDisk',
  console: 'openConsole',
  power: 'pressPower',
  breaker: 'resetBreaker',
  device: 'select',
} as const;

export const isSameHit = (a: HitTestResult, b: HitTestResult): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Returns the effect of a click. Ports and the items on the cart are picked up instead. */
export function getClickOutput(hit: HitTestResult): GestureOutput | null {
  const intend = (intent: RackIntent) => ({ type: 'intent', intent }) as const;
  switch (hit.kind) {
    case 'port':
    case 'cartItem':
      return null;
    case 'cart':
      return hit.control === null ? null : { type: 'cartControl', control: hit.control };
    case 'background':
      return intend({ type: 'select', device: null });
    case 'part':
      return intend({ type: 'selectPart', part: hit.part });
    default:
      return intend({ type: deviceIntents[hit.kind], device: hit.device });
  }
}
