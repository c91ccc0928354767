import type { World } from '#domain';
import { ms } from '#kernel';
import { buildInitialLab } from '../../src/scenarios/build-initial-state.ts';
import type { InitialState } from '../../src/scenarios/scenario-schema.ts';

const names = ['A', 'B', 'C', 'D', 'E'] as const;

/**
 * Defines groups with different policies, so that each reason for failing to recover applies to at least one
 * group.
 */
function defineCluster(count: number): InitialState {
  const nodes = names.slice(0, count);
  const last = nodes.at(-1) ?? 'A';
  return {
    nodes,
    groups: [
      {
        name: 'Plain',
        owner: 'A',
        resources: [
          { name: 'P disk', type: 'Physical Disk' },
          { name: 'P address', type: 'IP Address' },
          { name: 'P name', type: 'Network Name', dependsOn: ['P address'] },
          { name: 'P program', dependsOn: ['P disk', 'P name'] },
        ],
      },
      {
        name: 'Preferred',
        owner: 'B',
        preferredOwners: ['B', last],
        failback: 'immediate',
        resources: [
          { name: 'F address', type: 'IP Address' },
          { name: 'F program', dependsOn: ['F address'] },
        ],
      },
      {
        name: 'Limited',
        owner: last,
        failover: { threshold: 1 },
        resources: [
          { name: 'L disk', type: 'Physical Disk', threshold: 0 },
          { name: 'L program', threshold: 0, dependsOn: ['L disk'] },
        ],
      },
      {
        name: 'Narrow',
        owner: 'A',
        resources: [{ name: 'N address', type: 'IP Address', possibleOwners: ['A', 'B'], threshold: 1 }],
      },
      {
        name: 'Alone',
        owner: 'B',
        resources: [
          { name: 'A address', type: 'IP Address', affectGroup: false, threshold: 1 },
          { name: 'A program', dependsOn: ['A address'] },
          { name: 'A other' },
        ],
      },
      { name: 'Once', owner: last, resources: [{ name: 'O address', type: 'IP Address', restart: false }] },
      { name: 'Empty', owner: 'A' },
    ],
    evs: [{ name: 'EVS1', owner: 'B', users: 100 }],
  } as InitialState;
}

const cache = new Map<number, World>();

/**
 * Returns a healthy cluster of `count` nodes with all groups online. Worlds are immutable, so the result is
 * cached.
 */
export function getLivenessCluster(count: number): World {
  const cached = cache.get(count);
  if (cached !== undefined) return cached;
  const lab = buildInitialLab({ given: defineCluster(count), steps: [] });
  if (!lab.ok) throw new Error(`Cannot build a ${count}-node cluster: ${lab.error}`);
  const { stage } = lab.value;
  for (const node of names.slice(0, count))
    stage.submit({ type: 'backUpNode', node, kind: 'asr', media: 'Tape' });
  stage.advanceTo(ms(stage.world().now + stage.world().timing.asrBackupMs));
  for (const node of names.slice(0, count)) stage.submit({ type: 'writeRecoveryFloppy', node });
  const world = { ...stage.world(), sites: { London: ['A'] }, events: [] };
  cache.set(count, world);
  return world;
}

/** Returns the same world with its random number streams reseeded. */
export const withSeed = (world: World, seed: number): World => ({ ...world, seed, rng: {} });
