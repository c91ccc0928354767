import { isWrappingUp, WRAP_UP_MS } from '#domain/selectors';
import type { Pace } from '#session';
import type { Game } from '../../../game/game.ts';

/** A skip can overshoot by five minutes, which leaves ten for the report. */
const RESERVED_MS = 15 * 60_000;

const UNHURRIED: readonly Pace[] = ['paused', 0.25, 1];

/**
 * Runs the end of the wrap-up at normal speed, so that the operator cannot skip past a teammate's report. Returns
 * a function that stops.
 */
export function reserveTimeForReport(
  { session, pacer }: Pick<Game, 'session' | 'pacer'>,
  onSlowedDown: () => void,
): () => void {
  const check = () => {
    const { world } = session.frame();
    const leftMs = (world.goal.wrapUpFrom ?? 0) + WRAP_UP_MS - world.now;
    if (!isWrappingUp(world) || leftMs > RESERVED_MS || UNHURRIED.includes(pacer.pace())) return;
    pacer.setPace(1);
    onSlowedDown();
  };
  const stops = [session.subscribe(check), pacer.subscribe(check)];
  return () => {
    for (const stop of stops) stop();
  };
}
