import type { GivenGroup, GivenResource } from './given-schema.ts';
import { omitUndefined } from './properties.ts';

/** Expands a group template. For example, `{name: "G{n}", count: 3}` produces G1, G2 and G3. */
export function expandNumberedGroups(group: GivenGroup): readonly GivenGroup[] {
  if (group.count === undefined) return [group];
  return Array.from({ length: group.count }, (_, index) => {
    const numbered = (text: string): string => text.replaceAll('{n}', String(index + 1));
    const resources = group.resources?.map((resource) => ({
      ...resource,
      name: numbered(resource.name),
      ...omitUndefined({ dependsOn: resource.dependsOn?.map(numbered) }),
    }));
    return { ...group, name: numbered(group.name), ...omitUndefined({ resources }) };
  });
}

/** Expands a bare name to `{ name }`. Returns other values unchanged. */
export function expandNameShorthand<T extends { readonly name: string }>(
  given: string | T | undefined,
): T | undefined {
  return typeof given === 'string' ? ({ name: given } as T) : given;
}

/**
 * Sorts resources so that dependencies come first. Cycles keep their order and are later rejected by the
 * engine.
 */
export function sortByDependencies(resources: readonly GivenResource[]): readonly GivenResource[] {
  const sorted: GivenResource[] = [];
  const remaining = [...resources];
  while (remaining.length > 0) {
    const ready = remaining.findIndex(({ dependsOn = [] }) =>
      dependsOn.every((name) => !remaining.some((other) => other.name === name)),
    );
    sorted.push(...remaining.splice(Math.max(0, ready), 1));
  }
  return sorted;
}
