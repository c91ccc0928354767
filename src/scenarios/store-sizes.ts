import { databaseMb, requiredDiskSizeMb } from '#domain';
import { sizeToMb } from '#levels';
import type { GivenEvs } from './scenario-schema.ts';

/**
 * Returns the size of each mailbox store on an EVS and the disk size that leaves the requested free space.
 * Returns null if the scenario does not depend on sizes, in which case the mailbox count determines them.
 */
export function computeStoreAndDiskSizes(
  { storeSize, free, storageGroups = 1 }: GivenEvs,
  isMaintained: boolean,
): { readonly storeMb: number; readonly diskMb: number } | null {
  if (storeSize === undefined && free === undefined && !isMaintained) return null;
  const storeMb = sizeToMb(storeSize ?? '20GB');
  const publicMb = databaseMb({ mailboxes: 0 });
  return {
    storeMb,
    diskMb: requiredDiskSizeMb(storeMb * storageGroups + publicMb + sizeToMb(free ?? '50GB')),
  };
}
