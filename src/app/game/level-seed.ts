import type { CompiledLevel } from '#levels';
import { hasRepeatedIncident } from '#session';
import { createRandomSeed } from './random-seed.ts';

/** A custom shift might repeat an incident on every seed. */
const MAX_DRAWS = 20;

/** Draws the seed of a new run. It avoids those that repeat an incident, so that every seed keeps its meaning. */
export const drawLevelSeed = (level: CompiledLevel): number =>
  Array.from({ length: MAX_DRAWS }, createRandomSeed).find((seed) => !hasRepeatedIncident(level, seed)) ??
  createRandomSeed();
