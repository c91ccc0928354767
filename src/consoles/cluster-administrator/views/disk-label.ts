import type { Disk, Volume, World } from '#domain';
import { volumeName } from '#domain/selectors';
import type { ClusterAdminTranslator } from './texts.ts';

/** Formats a shared disk for the wizards: drive letter or mount point, volume label and size. */
export function diskLabel(t: ClusterAdminTranslator, world: World, disk: Disk, volume: Volume): string {
  return t('disk.label', {
    volume: volumeName(world, disk),
    label: volume.label,
    number: disk.number,
    size: disk.sizeMb,
  });
}
