import type { World } from '#domain';
import { getFaultTargetAndNewOwner } from '#domain/selectors';

/**
 * Matches `{hit:fault|fallback}`, the object that a fault hit, and `{taker:fault|fallback}`, the node that
 * took over.
 */
const PLACEHOLDER = /\{(hit|taker):([a-z0-9-]+)\|([^{}]*)\}/g;

/** Replaces placeholders with names from the run, or with their fallback text if a name is not yet known. */
export function fillRunPlaceholders(text: string, world: World | null): string {
  return text.replace(PLACEHOLDER, (_, value: 'hit' | 'taker', fault: string, fallback: string) =>
    world === null ? fallback : (getFaultTargetAndNewOwner(world, fault)[value] ?? fallback),
  );
}
