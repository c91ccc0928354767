import { said } from './properties.ts';
import type { GivenGroup, GivenResource } from './scenario-schema.ts';

/** Expands a group template. For example, `{name: "G{n}", count: 3}` produces G1, G2 and G3. */
export function expandGroup(group: GivenGroup): readonly GivenGroup[] {
  if (group.count === undefined) return [group];
  return Array.from({ length: group.count }, (_, index) => {
    const numbered = (text: string): string => text.replaceAll('{n}', String(index + 1));
    const resources = group.resources?.map((resource) => ({
      ...resource,
      name: numbered(resource.name),
      ...said({ dependsOn: resource.dependsOn?.map(numbered) }),
    }));
    return { ...group, name: numbered(group.name), ...said({ resources }) };
  });
}

/** Expands a bare name to `{ name }`. Returns other values unchanged. */
export function named<T extends { readonly name: string }>(given: string | T | undefined): T | undefined {
  return typeof given === 'string' ? ({ name: given } as T) : given;
}

/**
 * Sorts resources so that dependencies come first. Cycles keep their order and are later rejected by the
 * engine.
 */
export function inOrder(resources: readonly GivenResource[]): readonly GivenResource[] {
  const placed: GivenResource[] = [];
  const open = [...resources];
  while (open.length > 0) {
    const ready = open.findIndex(({ dependsOn = [] }) =>
      dependsOn.every((name) => !open.some((other) => other.name === name)),
    );
    placed.push(...open.splice(Math.max(0, ready), 1));
  }
  return placed;
}
