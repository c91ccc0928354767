import type { World } from '#domain';
import { countAllAffectedUsers, lostUserMs } from '#domain/selectors';
import { DAY_MS, ms, type SimTime } from '#kernel';
import { type Cost, costRow } from './baseline.ts';
import type { Measurement } from './measure.ts';

/** At 10x speed, the game advances an idle clock in steps of one simulated second. */
const TICK_MS = 1_000;

/**
 * Plays an idle day as the game does: tick by tick, reading the figures for the top bar each time. A single jump
 * would measure almost nothing, because an idle cluster schedules almost no events.
 */
export function playIdleDay(start: World, advance: (world: World, until: SimTime) => World): World {
  const lostBefore = lostUserMs(start);
  let world = start;
  for (let elapsed = TICK_MS; elapsed <= DAY_MS; elapsed += TICK_MS) {
    world = advance(world, ms(start.now + elapsed));
    if (countAllAffectedUsers(world) > 0 || lostUserMs(world) !== lostBefore)
      throw new Error(`The idle day had an outage at ${world.now} ms`);
  }
  if (world.now !== start.now + DAY_MS) throw new Error(`The idle day ended early, at ${world.now} ms`);
  return world;
}

/** Two rows for a day: a tight limit that catches regressions, and the minimum speed on any machine. */
export function dayRows(
  name: string,
  cost: Cost,
  limits: { readonly baselines: number; readonly speed: number },
): readonly Measurement[] {
  const speed = { value: DAY_MS / cost.cpuMs, unit: 'x real time', limit: limits.speed };
  return [
    costRow(`${name}: cost`, cost, limits.baselines),
    { name: `${name}: speed`, ...speed, sense: 'at least', detail: '' },
  ];
}
