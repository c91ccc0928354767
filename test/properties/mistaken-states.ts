import type { MistakenState } from '#authoring';
import type { CompiledLevel } from '#levels';
import { RandomPlayer } from './random-player.ts';

/** The number of random commands in each state. */
const COUNTS = [1, 3, 5];

/** Lists states in which a trainee has followed a part of the solution and then issued a few random commands. */
export const listRandomStates = (
  level: CompiledLevel,
  seed: number,
): readonly (Omit<MistakenState, 'kind'> & { readonly kind: 'random' })[] =>
  COUNTS.map((count) => ({
    kind: 'random',
    name: String(count),
    create: () => new RandomPlayer(level, seed, count).stray(count),
  }));
