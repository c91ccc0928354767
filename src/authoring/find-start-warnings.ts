import type { CompiledLevel } from '#levels';
import { getInitialWorld, listReferenceDesigns } from '#session';
import { listSeedsCoveringVariants } from './laws/check-laws.ts';
import type { ValidationFinding } from './validation.ts';

/** A variant may do an objective's work for the trainee, so only those that are met in every variant count. */
function listObjectivesMetAtStart(level: CompiledLevel): readonly string[] {
  const seeds = listSeedsCoveringVariants(level);
  const isMet = (id: string, seed: number) =>
    getInitialWorld(level, seed).goal.objectives.some((one) => one.id === id && one.metAt !== null);
  return level.objectives.map(({ id }) => id).filter((id) => seeds.every((seed) => isMet(id, seed)));
}

/** The initial design sheet can name a node that the trainee is expected to buy. */
function listUnknownSheetNodes(level: CompiledLevel): readonly string[] {
  const { devices, challenge } = level.setup;
  const known = [...devices, ...listReferenceDesigns(level).flatMap(({ design }) => design.devices)];
  const nodes = challenge?.sheet.virtualServers.flatMap((row) => [row.activeNode, ...row.standbyNodes]);
  return [...new Set(nodes)].filter((node) => !known.some(({ name }) => name === node));
}

/** Finds what is probably a mistake in the state in which a level starts. */
export const findStartWarnings = (level: CompiledLevel): readonly ValidationFinding[] =>
  [
    ...listObjectivesMetAtStart(level).map(
      (objective) => ({ code: 'metAtStart', params: { objective } }) as const,
    ),
    ...listUnknownSheetNodes(level).map((name) => ({ code: 'sheetNode', params: { name } }) as const),
  ].map((finding) => ({ ...finding, seed: null, blunder: null }));
