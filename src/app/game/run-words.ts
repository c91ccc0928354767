import type { World } from '#domain';
import { happened } from '#domain/selectors';

/** Matches `{hit:fault|fallback}` and `{taker:fault|fallback}`, placeholders for names that vary by run. */
const LEFT_OPEN = /\{(hit|taker):([a-z0-9-]+)\|([^{}]*)\}/g;

/** Replaces placeholders with names from the run, or with their fallback text if a name is not yet known. */
export function inThisRun(text: string, world: World | null): string {
  return text.replace(LEFT_OPEN, (_, value: 'hit' | 'taker', fault: string, words: string) =>
    world === null ? words : (happened(world, fault)[value] ?? words),
  );
}
