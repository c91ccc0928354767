// Names that earlier releases exported. In new code, use the name before `as`.

export { /** @deprecated */ findClosestMatch as nearest } from './closest-match.ts';
export { /** @deprecated */ serializeCanonical as canonical } from './hash.ts';
export { /** @deprecated */ queuePriorities as lanes } from './queue.ts';
export {
  /** @deprecated */
  drawRandom as draw,
  /** @deprecated */
  drawRandomBetween as drawBetween,
} from './rng.ts';
export { /** @deprecated */ toStatePath as pathOf } from './statechart-host.ts';
export { /** @deprecated */ addDelay as after } from './time.ts';

// Released names that no other folder uses. To use one, move it to `index.ts`.

export { InvariantError } from './assert.ts';
export type { QueuePriority } from './queue.ts';
