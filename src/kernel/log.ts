import type { SimTime } from './time.ts';

/** The issuer of a command. */
export type Actor = `trainee:${string}` | 'script' | 'tutorial' | 'instructor';

/**
 * An entry in the command log, which records all external input to the world, including rejected commands.
 */
export interface CommandLogEntry<C> {
  readonly seq: number;
  readonly at: SimTime;
  readonly actor: Actor;
  readonly command: C;
}
