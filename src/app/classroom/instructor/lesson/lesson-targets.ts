import { type FaultOnTarget, type FaultTarget, faultSpecs, type World } from '#domain';
import { findClosestMatch } from '#kernel';
import type { CompiledLevel, LevelErrorCollector, LevelValuePath } from '#levels';
import { createSession, instantiateLevel, runScript } from '#session';

export interface LessonErrorCollectors {
  readonly errors: LevelErrorCollector;
  readonly warnings: LevelErrorCollector;
}

/** The fields of a target that hold a name. */
const nameFields = ['node', 'device', 'port', 'letter', 'group', 'resource', 'network', 'evs'] as const;
type NameField = (typeof nameFields)[number];

/** How many seeds are searched for the level's variants. Only a seed with a new variant is played. */
const MAX_SEEDS = 100;
const MAX_LISTED = 12;

/** Checks fault targets against what any variant of a level contains at the start or after its solution. */
export class FaultTargetChecker {
  readonly #level: CompiledLevel;
  readonly #report: LessonErrorCollectors;
  readonly #worlds: World[] = [];
  readonly #remaining: Iterator<World>;

  constructor(level: CompiledLevel, report: LessonErrorCollectors) {
    this.#level = level;
    this.#report = report;
    this.#remaining = worldsOf(level);
  }

  /** Reports any problems, and returns the target with its names spelled as in the level. */
  check({ fault, target }: FaultOnTarget, path: LevelValuePath): FaultTarget {
    const { errors } = this.#report;
    const { hits, needs = [] } = faultSpecs[fault];
    if (!hits.includes(target.kind)) {
      errors.add(path, 'fault.target', { kind: fault, target: target.kind, allowed: hits.join(', ') });
      return target;
    }
    for (const key of needs) if (!(key in target)) errors.add(path, 'key.missing', { key });
    const resolved: Record<string, unknown> = { ...target };
    for (const field of nameFields) {
      const name = resolved[field];
      if (typeof name === 'string') resolved[field] = this.#resolve(field, name, [...path, field]);
    }
    if ('between' in target && target.between !== undefined)
      resolved['between'] = target.between.map((names, side) =>
        names.map((name, index) => this.#resolve('node', name, [...path, 'between', side, index])),
      );
    return resolved as FaultTarget;
  }

  #resolve(field: NameField, name: string, path: LevelValuePath): string {
    const isOpen = canTraineeName(this.#level, field);
    const known = new Set<string>();
    for (const world of this.#eachWorld()) {
      const names = namesIn(world, field);
      const match = names.find((candidate) => candidate.toLowerCase() === name.toLowerCase());
      if (match !== undefined) return match;
      for (const candidate of names) known.add(candidate);
      if (!isOpen) break;
    }
    const report = isOpen ? this.#report.warnings : this.#report.errors;
    const shown = name.slice(0, 80);
    const meant = known.size > MAX_LISTED ? findClosestMatch(shown, [...known]) : null;
    report.add(path, 'name.notInLevel', {
      name: shown,
      known: meant ?? ([...known].slice(0, MAX_LISTED).join(', ') || '–'),
    });
    return name;
  }

  /**
   * Yields the level's start and solved worlds, simulating each only when needed. Most names are in the
   * first.
   */
  *#eachWorld(): Generator<World> {
    yield* this.#worlds;
    for (let next = this.#remaining.next(); next.done !== true; next = this.#remaining.next()) {
      this.#worlds.push(next.value);
      yield next.value;
    }
  }
}

/** Whether a trainee can introduce a name that the level lacks, such as a computer name in Windows Setup. */
function canTraineeName({ setup }: CompiledLevel, field: NameField): boolean {
  if (field === 'node') return (setup.windowsCds ?? []).length > 0;
  return field === 'device' || field === 'port' ? setup.shelf !== undefined : true;
}

function* worldsOf(level: CompiledLevel): Generator<World> {
  const unseen = new Set(level.twists?.flatMap(({ from }) => from.map(({ id }) => id)));
  for (let seed = 1; seed === 1 || (unseen.size > 0 && seed <= MAX_SEEDS); seed++) {
    const { drawn = [] } = instantiateLevel(level, seed);
    if (seed > 1 && !drawn.some((id) => unseen.has(id))) continue;
    for (const id of drawn) unseen.delete(id);
    const session = createSession({ level, seed });
    yield session.frame().world;
    runScript(session, session.level.reference, level.setup.deadlineMs);
    yield session.frame().world;
  }
}

function namesIn({ entities, nlb }: World, field: NameField): readonly string[] {
  if (field === 'port') return Object.keys(entities.port);
  if (field === 'letter') return Object.values(entities.disk).flatMap(({ volume }) => volume?.letter || []);
  // A partition of the NLB hosts names the NLB cluster as its network.
  if (field === 'network')
    return [...Object.values(entities.network), ...(nlb ? [nlb] : [])].map(({ name }) => name);
  // A renamed computer can still be targeted by its original name, which is part of its id.
  if (field === 'node')
    return Object.values(entities.node).flatMap(({ id, name }) => [id.slice('node:'.length), name]);
  return Object.values<{ readonly name: string }>(entities[field]).map(({ name }) => name);
}
