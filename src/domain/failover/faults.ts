import { minutes } from '#kernel';
import {
  findRemoteWitness,
  findWitnessLocation,
  getStorageAccessKey,
} from '../cluster/dynamic-quorum/witness-access.ts';
import type { FaultSpec } from '../core/fault-spec.ts';
import type { World } from '../core/world.ts';

function findLocationName(world: World): string | undefined {
  const witness = findRemoteWitness(world);
  return witness && findWitnessLocation(world, witness)?.name;
}

const common = {
  generation: 'current',
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'witnesses',
  alsoOfferedOn: 'quorum',
} as const;

/**
 * The share or storage account that is the witness refuses every node (WS-32, WS-33). A repair restores access
 * but does not start the witness resource.
 */
const witnessFault: FaultSpec = {
  ...common,
  visitMs: minutes(10),
  appliesTo: (world) => findRemoteWitness(world) !== undefined,
  inject(tx) {
    const name = findLocationName(tx.world);
    const { refusingWitnesses = [] } = tx.world.surroundings;
    if (name !== undefined) tx.setSurroundings({ refusingWitnesses: [...refusingWitnesses, name] });
  },
  heal: (tx) => tx.setSurroundings({ refusingWitnesses: [] }),
  healed: (world) => world.surroundings.refusingWitnesses?.includes(findLocationName(world) ?? '') !== true,
};

/** The storage account's access key changes from Key-One to Key-Two, which locks out a cloud witness (WS-32). */
const witnessKeyFault: FaultSpec = {
  ...common,
  appliesTo: (world) =>
    findRemoteWitness(world)?.kind === 'cloud' && world.surroundings.isStorageKeyRegenerated !== true,
  inject: (tx) => tx.setSurroundings({ isStorageKeyRegenerated: true }),
  heal: (tx) => tx.setSurroundings({ isStorageKeyRegenerated: false }),
  healed(world) {
    const witness = findRemoteWitness(world);
    return witness?.kind !== 'cloud' || witness.accessKey === getStorageAccessKey(world);
  },
};

/** The faults that affect only current clusters. */
export const failoverFaults = { witness: witnessFault, witnessKey: witnessKeyFault };
