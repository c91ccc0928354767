import type { TFunction } from 'i18next';
import type { PortKind, ShelfDevice } from '#domain';
import { formatNumber } from '#i18n';

const listedPortKinds: readonly PortKind[] = ['rj45', 'fc', 'scsi', 'inlet', 'outlet'];

/** Summarizes a device's height, ports, slots, disks and Windows edition on one line. */
export function formatPartSpecs(part: ShelfDevice, t: TFunction<'room'>): string {
  const { heightUnits, ports, slots, disksMb, deviceKind, edition } = part;
  const portCounts = listedPortKinds.flatMap((kind) => {
    const count = ports.filter(({ portKind }) => portKind === kind).length;
    return count === 0
      ? []
      : [t('parts.ports', { count: formatNumber(count), kind: t(`parts.portKind.${kind}`) })];
  });
  return [
    t('parts.height', { units: heightUnits }),
    ...portCounts,
    ...(slots === 0 ? [] : [t('parts.slots', { slots })]),
    ...disksMb.map((mb) => t('parts.disk', { size: formatNumber(Math.round(mb / 1024)) })),
    ...(deviceKind === 'server' ? [t(`parts.edition.${edition}`)] : []),
  ].join(' · ');
}
