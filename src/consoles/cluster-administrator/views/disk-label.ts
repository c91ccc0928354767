import type { Disk, Volume, World } from '#domain';
import { volumeAccessPath } from '#domain/selectors';
import type { ClusterAdminTranslator } from './texts.ts';

/** Formats a shared disk for the wizards: drive letter or mount point, volume label and size. */
export function formatSharedDiskLabel(
  t: ClusterAdminTranslator,
  world: World,
  disk: Disk,
  volume: Volume,
): string {
  return t('disk.label', {
    volume: volumeAccessPath(world, disk),
    label: volume.label,
    number: disk.number,
    size: disk.sizeMb,
  });
}
