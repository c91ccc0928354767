import { minutes } from '#kernel';
import { findDiskByLetter } from '../../core/tables.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

/** A shared disk fails (F-16, F-17). */
const diskFault: FaultSpec = {
  visitMs: minutes(30),
  hits: ['disk'],
  targets: 'disks',
  inject(tx, hit) {
    const disk = findDiskByLetter(tx.world, hit);
    if (disk !== undefined) tx.patch('disk', disk.id, { broken: true });
  },
  heal(tx, hit) {
    const disk = findDiskByLetter(tx.world, hit);
    if (disk !== undefined) tx.patch('disk', disk.id, { broken: false });
  },
  healed: (world, hit) => findDiskByLetter(world, hit)?.broken === false,
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly disk: true;
  }
}

/** Shared disk faults. */
export const diskFaults = { disk: diskFault } satisfies FaultSpecsByKind;
