import { formatPortLabel } from '#content';
import type { Device, RemovedPart, Spare, World } from '#domain';
import {
  findPart,
  findRaidDiskOfBay,
  getBayOfPart,
  getOutputWatts,
  getPartState,
  type Part,
  type RaidDisk,
  type TimeSpan,
  volumeAccessPath,
} from '#domain/selectors';
import { formatDuration, formatNumber, formatPercent, t, translate } from '#i18n';

/** Names a part within a sentence, as in "drive 3 of ARRAY1". */
export const formatPartName = (name: string): string => formatPortLabel(name, translate);

/** Returns the names of a part and of its port, for the text of an action. */
export const getPartTextValues = ({ name, ports: [port] }: Part) => ({
  part: formatPartName(name),
  port: formatPartName(port ?? ''),
});

/** Returns the label that is printed beside a slot, such as "Bay 3" or "PSU1". */
export function formatSlotLabel(world: World, part: Part): string {
  if (part.kind === 'drive') return t('room:repair.bay', { number: getBayOfPart(world, part).number });
  if (part.kind === 'controller') return t('room:repair.controller', { letter: part.slot.slice(-1) });
  const [port] = part.ports;
  return (port && world.entities.port[port]?.label) ?? t('values:partKind.battery');
}

/** Names a kind of part, with the size of a drive. */
export const formatSpare = ({
  kind,
  sizeGb,
}: Pick<Spare, 'kind'> & { readonly sizeGb?: number | undefined }): string =>
  sizeGb === undefined ? t(`values:partKind.${kind}`) : t('room:repair.drive', { size: sizeGb });

/** Identifies a removed part by its origin. Whether it works cannot be seen from the outside. */
export function formatRemovedPart(part: RemovedPart): string {
  const text = t('room:repair.removedPart', { part: formatSpare(part), origin: formatPartName(part.from) });
  return [text, part.label.slice(part.from.length)].join(' ').trim();
}

/** Names the place from which a part was removed, briefly enough for the cart, as in "ARRAY1 · Bay 5". */
export function formatOrigin(world: World, { from }: RemovedPart): string {
  const part = findPart(world, from);
  return part === undefined
    ? from
    : `${world.entities.device[part.device]?.name} · ${formatSlotLabel(world, part)}`;
}

/** Says what a slot holds. */
export function formatContents(world: World, part: Part): string {
  if (getPartState(world, part) === 'Absent') return t('room:repair.empty');
  const sizeGb = part.kind === 'drive' ? getBayOfPart(world, part).drive?.sizeGb : undefined;
  return formatSpare({ kind: part.kind, sizeGb });
}

/** Names a LUN, with its drive letter if it has one. */
export function formatLun(world: World, disk: RaidDisk): string {
  const volume = volumeAccessPath(world, disk);
  return t(volume === '' ? 'room:repair.lun' : 'room:repair.lunWithVolume', { disk: disk.number, volume });
}

export const formatRaidSet = (world: World, disk: RaidDisk): string =>
  t('room:repair.raidSet', { lun: formatLun(world, disk), level: disk.raid.level });

/** Returns the array's label for a drive bay: its RAID set, or "Hot spare". */
export function formatBayAssignment(world: World, part: Part): string {
  const disk = findRaidDiskOfBay(world, getBayOfPart(world, part));
  return disk === undefined ? t('room:repair.hotSpare') : formatRaidSet(world, disk);
}

export const formatProgress = ({ now }: World, { startedAt, endsAt }: TimeSpan): string =>
  t('room:repair.progress', {
    percent: formatPercent((now - startedAt) / (endsAt - startedAt), 0),
    duration: formatDuration(Math.ceil((endsAt - now) / 1000) * 1000),
  });

export const formatWatts = (watts: number): string => t('room:repair.watts', { watts: formatNumber(watts) });

/** Returns what the meter of a feed, PDU or UPS shows. */
export function formatLoad(world: World, { id, ratingWatts }: Device): string {
  const load = formatWatts(getOutputWatts(world, id));
  return ratingWatts === undefined
    ? load
    : t('room:repair.loadOf', { load, rating: formatWatts(ratingWatts) });
}
