import type { World } from '#domain';
import { happened } from '#domain/selectors';

/** `{hit:fault|words}` and `{taker:fault|words}`: a name of this run, and what stands there until it is known. */
const LEFT_OPEN = /\{(hit|taker):([a-z0-9-]+)\|([^{}]*)\}/g;

/** Puts in what a level's text leaves to the run. Without a world nothing has happened yet. */
export function inThisRun(text: string, world: World | null): string {
  return text.replace(LEFT_OPEN, (_, value: 'hit' | 'taker', fault: string, words: string) =>
    world === null ? words : (happened(world, fault)[value] ?? words),
  );
}
