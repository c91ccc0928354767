import type { Shelf, WorldSetup } from '#domain';
import { type CardModelName, cardModels, type DeviceModelName, deviceModels } from '#levels';
import { twoNodeRoom } from './worlds.ts';

const part = (model: DeviceModelName, left: number | null, disksMb: readonly number[] = []) => ({
  listing: 'cluster' as const,
  slots: 0,
  ...deviceModels[model],
  model,
  left,
  disksMb,
  edition: 'enterprise' as const,
  windowsComponents: [],
});
const card = (name: CardModelName, left: number | null) => ({ card: name, ...cardModels[name], left });

/** A parts shelf with servers, storage arrays, switches, cards and unlimited power strips. */
export const fullShelf: Shelf = {
  units: 30,
  devices: [
    part('server-2u-pci', 2),
    part('server-2u-scsi', 1),
    part('storage-array-scsi', 1, [1_024, 102_400]),
    part('storage-array-basic', 1, [1_024]),
    part('storage-array', 1, [2_048]),
    part('storage-array-iscsi', 1, [4_096]),
    part('fc-switch-8', 1),
    part('fc-hub-8', 2),
    part('lan-switch-16', 1),
    part('power-strip-8', null),
    part('ups-2u', 1),
    part('building-feed', 2),
    part('pdu-12', 2),
    part('ups-small', 2),
    part('controller-2u', 2),
    part('web-server-1u', 2),
    part('storage-array-mirror', 2, [1_024]),
  ],
  cards: [card('network', 4), card('scsi', 2), card('scsi-raid', null), card('hba', 2)],
};

/** The two-node room with a parts shelf. */
export function roomWithShelf(): WorldSetup {
  return { ...twoNodeRoom(), shelf: fullShelf };
}
