/**
 * The state of each named random stream. Streams are independent, so adding a draw to one rule does not
 * affect other rules.
 */
export type RngState = Readonly<Record<string, number>>;

/** Hashes a stream name with 32-bit FNV-1a over its UTF-16 code units. */
function hashStreamName(name: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}

function initialState(seed: number, stream: string): number {
  return (Math.imul(seed ^ 0x9e3779b9, 0x85ebca6b) ^ hashStreamName(stream)) >>> 0;
}

/** A random value and the stream's updated state. */
export interface RandomDraw {
  readonly state: number;
  readonly value: number;
}

/**
 * Draws an integer from 0 to 2^32 − 1 with mulberry32. `previousState` is undefined for a stream's first
 * draw.
 */
export function drawRandom(previousState: number | undefined, seed: number, stream: string): RandomDraw {
  const state = ((previousState ?? initialState(seed, stream)) + 0x6d2b79f5) >>> 0;
  let t = Math.imul(state ^ (state >>> 15), state | 1);
  t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
  return { state, value: (t ^ (t >>> 14)) >>> 0 };
}

/** Draws an integer from `low` to `high`, inclusive. */
export function drawRandomBetween(
  previousState: number | undefined,
  seed: number,
  stream: string,
  low: number,
  high: number,
): RandomDraw {
  const { state, value } = drawRandom(previousState, seed, stream);
  return { state, value: low + (value % (high - low + 1)) };
}
