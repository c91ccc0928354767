import { hashOf } from '#kernel';
import type { ClassSettings } from './class-record.ts';

/**
 * Identifies a start of the level. A restart begins a new round, whereas an undo begins only a new log. An absent
 * field means 1.
 */
export interface Round {
  readonly round?: number | undefined;
  /** The round in which the current seed was drawn. */
  readonly seedRound?: number | undefined;
}

/** Keeps derived seeds short. Stored runs depend on this value, so it must not change. */
const SEED_COUNT = 1_000_000;

/** Returns the seed of a round. The first is the seat's own, and later ones are derived from it. */
export function getRoundSeed(seatSeed: number, { seedRound = 1 }: Round = {}): number {
  return seedRound === 1
    ? seatSeed
    : Number.parseInt(hashOf([seatSeed, seedRound]).slice(0, 8), 16) % SEED_COUNT;
}

/** Returns the seed of a seat's run. A year's shared seed takes the place of the seat's. */
export function getRunSeed(
  seatSeed: number,
  { year, seedPool = [] }: Pick<ClassSettings, 'year' | 'seedPool'>,
  round?: Round,
): number {
  const seed = getRoundSeed(year?.seed ?? seatSeed, round);
  return seedPool.length === 0 ? seed : (seedPool[seed % seedPool.length] ?? seed);
}
