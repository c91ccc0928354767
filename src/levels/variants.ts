import { reportIfUnknownName } from './compile-script.ts';
import type { LevelErrorCollector, LevelValuePath } from './level-error.ts';
import type { LevelFile } from './level-schema.ts';
import type { FaultyRunsFile, SolutionFile } from './script-schema.ts';

/** Lists all of a level's variants with their source paths. */
export function listVariants({ twists = [] }: LevelFile) {
  return twists.flatMap(({ from }, pool) =>
    from.map((twist, index) => ({
      twist,
      pool,
      path: ['level', 'twists', pool, 'from', index] as LevelValuePath,
    })),
  );
}

/** Lists the faults and colleague actions of a level and all its variants, with their source paths. */
export function listFaultsAndColleagueActions(level: LevelFile) {
  const owners = [{ twist: level, pool: null, path: ['level'] }, ...listVariants(level)];
  return owners.flatMap(({ twist, pool, path }) =>
    (['faults', 'colleagues'] as const).flatMap((list) =>
      twist[list].map((trouble, index) => ({ trouble, twist, pool, path: [...path, list, index] })),
    ),
  );
}

/** Lists the faults of a level and all its variants, with their source paths. */
export function listLevelFaults(level: LevelFile) {
  return listFaultsAndColleagueActions(level).flatMap(({ trouble, path }) =>
    'kind' in trouble ? [{ fault: trouble, path }] : [],
  );
}

/**
 * Checks that fault and colleague action IDs are unique in every run. Mutually exclusive variants can share
 * IDs.
 */
function checkIncidentIds(level: LevelFile, errors: LevelErrorCollector): void {
  const ownersById = new Map<string, { readonly twist: unknown; readonly pool: number | null }>();
  for (const { trouble, twist, pool, path } of listFaultsAndColleagueActions(level)) {
    const other = ownersById.get(trouble.id);
    const isExclusive = pool !== null && level.twists?.[pool]?.draw === 1;
    if (other !== undefined && !(isExclusive && other.pool === pool && other.twist !== twist))
      errors.add([...path, 'id'], 'name.duplicate', { name: trouble.id });
    ownersById.set(trouble.id, { twist, pool });
  }
}

/**
 * Checks that variant, fault and colleague action IDs are unique, that the level has a `past` section if a
 * variant adds setup steps, and that each pool has enough variants.
 */
export function checkVariants(level: LevelFile, errors: LevelErrorCollector): void {
  const seen = new Set<string>();
  for (const { twist, path } of listVariants(level)) {
    if (seen.has(twist.id)) errors.add([...path, 'id'], 'name.duplicate', { name: twist.id });
    seen.add(twist.id);
  }
  checkIncidentIds(level, errors);
  if (level.past === undefined && listVariants(level).some(({ twist }) => twist.past.length > 0))
    errors.add(['level'], 'key.missing', { key: 'past' });
  for (const [pool, { draw, from }] of (level.twists ?? []).entries())
    if (draw > from.length)
      errors.add(['level', 'twists', pool, 'draw'], 'value.range', {
        bound: '≤',
        limit: from.length,
        found: draw,
      });
}

/** Checks that solution steps, faulty runs and scripts refer only to existing variants, faults and computers. */
export function checkScriptReferences(
  level: LevelFile,
  solution: SolutionFile,
  { blunders }: FaultyRunsFile,
  errors: LevelErrorCollector,
): void {
  const ids = listVariants(level).map(({ twist }) => twist.id);
  const check = (name: string | undefined, path: LevelValuePath) => {
    if (name !== undefined) reportIfUnknownName(name, ids, 'variant', [...path, 'for'], errors);
  };
  const faults = listFaultsAndColleagueActions(level).map(({ trouble }) => trouble.id);
  for (const [index, step] of solution.steps.entries()) {
    const path = ['solution', 'steps', index];
    check(step.for, path);
    if (step.untilFault !== undefined)
      reportIfUnknownName(step.untilFault, faults, 'fault', [...path, 'untilFault'], errors);
  }
  for (const [index, alternative] of (solution.alternatives ?? []).entries())
    check(alternative.for, ['solution', 'alternatives', index]);
  const computers = level.computers.map(({ name }) => name);
  for (const [index, script] of (level.scripts ?? []).entries()) {
    const path = ['level', 'scripts', index];
    check(script.for, path);
    if (!computers.some((name) => name.toLowerCase() === script.computer.toLowerCase()))
      reportIfUnknownName(script.computer, computers, 'device', [...path, 'computer'], errors);
  }
  for (const [index, faultyRun] of blunders.entries()) check(faultyRun.for, ['blunders', 'blunders', index]);
}
