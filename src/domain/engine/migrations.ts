import type { World } from '../core/world.ts';
import { listBrokenConstraints } from '../run/conduct/state-constraints.ts';
import { emptyHandover } from '../run/handover/handover.ts';
import { inheritUnrecordedWeaknesses, openHandover } from '../run/handover/track-weaknesses.ts';
import { withNamedServicesInstalled } from '../windows/installed-services.ts';
import { simVersion } from './engine.ts';
import { migrateDatabases } from './version-12/databases.ts';
import { migrateNlb } from './version-12/nlb.ts';
import { migrateScoring } from './version-12/scoring.ts';
import { migrateForcedQuorum } from './version-13/forced-quorum.ts';
import { migrateUpss } from './version-13/ups.ts';
import { migrateAcceptedRisks } from './version-16/accepted-risks.ts';
import { listExemptions, type SavedGoal } from './version-16/exemptions.ts';
import { migrateGoal } from './version-16/goal.ts';
import { migrateProposals } from './version-16/proposals.ts';

/** A world saved under older rules, as plain JSON. Only the migrations in this file interpret its fields. */
export type OldWorld = Readonly<Record<string, unknown>>;

/** Upgrades a world from one rules version to the next. */
export type Migration = (world: OldWorld) => OldWorld;

/** A target rules version and the migrations that lead to it. */
export interface RulesMigrationPlan {
  readonly version: number;
  /** The migrations, keyed by source version. Never change a released one; add a new one instead. */
  readonly migrations: Readonly<Record<number, Migration>>;
}

/** The fields of a version 9 world that its migration reads. */
interface World9 {
  readonly directory: object;
  readonly entities: { readonly resource: Readonly<Record<string, Resource9>> };
  readonly events: readonly {
    readonly type: string;
    readonly subject: string;
    readonly data: { to?: string };
  }[];
}

interface Resource9 {
  readonly id: string;
  readonly parameters: { readonly networkName?: string; readonly requireKerberos?: boolean };
}

/**
 * Version 10 tracks computer objects for Network Name resources (O-1). Creates one for each Kerberos-enabled
 * name that has been online.
 */
function migrateToVersion10(old: OldWorld): OldWorld {
  const { directory, entities, events } = old as unknown as World9;
  const started = new Set(
    events
      .filter(({ type, data }) => type === 'resource.stateChanged' && data.to === 'online')
      .map(({ subject }) => subject),
  );
  const computerObjects = Object.values(entities.resource).flatMap(({ id, parameters }) =>
    parameters.requireKerberos === true && started.has(id)
      ? [{ name: parameters.networkName, resource: id }]
      : [],
  );
  return computerObjects.length === 0 ? old : { ...old, directory: { ...directory, computerObjects } };
}

/**
 * Version 11 requires the service of a Generic Service resource to be installed. A migrated run has no
 * `incident`, so it ends as it would have.
 */
function migrateToVersion11(old: OldWorld): OldWorld {
  return withNamedServicesInstalled(old, [old.entities, old.goal]);
}

/** Version 12 has one database model, statecharts for stores and for NLB (ADR 0019), and the verdict (ADR 0021). */
function migrateToVersion12(old: OldWorld): OldWorld {
  return { ...migrateScoring(migrateNlb(migrateDatabases(old as unknown as World))) };
}

/** Version 13 stores a forced quorum for each node, and a statechart for each UPS. */
function migrateToVersion13(old: OldWorld): OldWorld {
  return { ...migrateUpss(migrateForcedQuorum(old as unknown as World)) };
}

/** Versions 14 and 15 add only optional fields. */
const keepWorld: Migration = (old) => old;

/** Version 16 has one set of rules for every run (ADR 0045). */
function migrateToVersion16(old: OldWorld): OldWorld {
  return { ...migrateAcceptedRisks(migrateProposals(migrateGoal(old as unknown as World))) };
}

/** The rules version and migrations of this build. */
export const currentRulesMigrationPlan: RulesMigrationPlan = {
  version: simVersion,
  migrations: {
    9: migrateToVersion10,
    10: migrateToVersion11,
    11: migrateToVersion12,
    12: migrateToVersion13,
    13: keepWorld,
    14: keepWorld,
    15: migrateToVersion16,
  },
};

/** Returns the world in which a run began, or null if the current rules cannot build it. */
type FindStart = () => World | null;

/** Opens the handover in the middle of a run. What the level began with never counts, even if it is fixed now. */
function openLateHandover(world: World, findStart: FindStart): World['goal']['handover'] {
  const handover = openHandover(world);
  return { ...handover, inherited: [...handover.inherited, ...(findStart()?.goal.handover.inherited ?? [])] };
}

/**
 * Records the state in which the current rules find a run, so that they charge nothing that happened before they
 * applied. It follows the last migration, because it evaluates the world with the current engine.
 */
function applyCurrentRules(migrated: World, saved: SavedGoal, from: number, findStart: FindStart): World {
  // A run that began before rules version 13 has no handover.
  const { handover }: Partial<World['goal']> = migrated.goal;
  const world = { ...migrated, goal: { ...migrated.goal, handover: handover ?? emptyHandover } };
  if (world.goal.outcome !== 'running') return world;
  return {
    ...world,
    goal: {
      ...world.goal,
      handover:
        handover === undefined ? openLateHandover(world, findStart) : inheritUnrecordedWeaknesses(world),
      brokenConstraints: listBrokenConstraints(world),
      exemptions: listExemptions(world, saved, from),
    },
  };
}

/** Migrates a world from version `from` to `rules.version`. Returns null if a migration is missing. */
export function migrateWorld(
  world: OldWorld,
  from: number,
  rules: RulesMigrationPlan = currentRulesMigrationPlan,
  findStart: FindStart = () => null,
): World | null {
  let migrated = world;
  for (let version = from; version !== rules.version; version += 1) {
    const step = rules.migrations[version];
    if (step === undefined) return null;
    migrated = { ...step(migrated), simVersion: version + 1 };
  }
  return applyCurrentRules(migrated as unknown as World, world.goal as SavedGoal, from, findStart);
}
