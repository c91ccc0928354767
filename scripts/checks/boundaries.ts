import { cruise, type ICruiseOptions, type ICruiseResult } from 'dependency-cruiser';
import configuration from '../../.dependency-cruiser.mjs';

/** Reads the imports in a project's `src` folder, and checks them against `.dependency-cruiser.mjs`. */
export async function analyzeDependencies(baseDir: string): Promise<ICruiseResult> {
  const { enhancedResolveOptions, ...options } = configuration.options;
  const ruleSet = { forbidden: configuration.forbidden };
  const { output } = await cruise(
    ['src'],
    { ...options, validate: true, ruleSet, baseDir } as ICruiseOptions,
    enhancedResolveOptions,
  );
  if (typeof output === 'string') throw new Error('Expected structured cruise results, not text');
  return output;
}

const getAppFolder = (file: string) => /^src\/app\/[^/]+\/[^/]+(?=\/)/.exec(file)?.[0];

type Edge = readonly [from: string, to: string];

/** Lists forbidden imports, cycles of files, and cycles between the folders of an area of `src/app`. */
export function listBoundaryViolations({ summary, modules }: ICruiseResult): readonly string[] {
  const imports = modules.flatMap(({ source, dependencies }) =>
    dependencies.map(({ resolved }): Edge => [source, resolved]),
  );
  const folderImports = imports.flatMap((files): Edge[] => {
    const [from, to] = files.map(getAppFolder);
    return from === undefined || to === undefined || from === to ? [] : [[from, to]];
  });
  return [
    ...summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to}`),
    ...[imports, folderImports].flatMap(findCycles).map((cycle) => `no-circular: ${cycle.join(' -> ')}`),
  ];
}

/** One depth-first search. dependency-cruiser's own rule searches the graph again for every import. */
function findCycles(edges: readonly Edge[]): readonly (readonly string[])[] {
  const targets = new Map<string, Set<string>>();
  for (const [from, to] of edges) targets.set(from, (targets.get(from) ?? new Set<string>()).add(to));
  const finished = new Set<string>();
  function search(node: string, path: readonly string[]): string[][] {
    if (finished.has(node)) return [];
    if (path.includes(node)) return [[...path.slice(path.indexOf(node)), node]];
    const cycles = [...(targets.get(node) ?? [])].flatMap((target) => search(target, [...path, node]));
    finished.add(node);
    return cycles;
  }
  return [...targets.keys()].flatMap((node) => search(node, []));
}
