import type { PortId } from '../core/ids.ts';
import type { CableKind, Drive, PartCondition } from '../hardware/world.ts';

/** The kinds of part that can be replaced in the rack. */
export const partKinds = [
  'drive',
  'supply',
  'controller',
  'battery',
  'networkCard',
  'hba',
  'scsiCard',
  'cable',
] as const;

export type PartKind = (typeof partKinds)[number];

export interface Spare {
  readonly kind: PartKind;
  /** The size of a drive. In a stock entry, no size means any size. */
  readonly sizeGb?: number;
}

export interface SpareStock extends Spare {
  /** The remaining quantity, or null if unlimited. */
  readonly left: number | null;
}

/** A part that is not installed. */
export interface LoosePart extends Spare, Pick<Drive, 'holds'> {
  readonly condition: PartCondition;
  /** The World Wide Name of an HBA. */
  readonly wwn?: string;
  /** The ports that a cable connected. */
  readonly route?: { readonly cableKind: CableKind; readonly from: PortId; readonly to: PortId };
}

export interface RemovedPart extends LoosePart {
  /** The name of the place from which it was removed. */
  readonly from: string;
  /** That name, followed by `#2` and so on if an earlier part from there is still on the cart. */
  readonly label: string;
}

export interface SparesCart {
  readonly stock: readonly SpareStock[];
  /** The parts that were taken out of the racks, oldest first. */
  readonly removed: readonly RemovedPart[];
  /** Set if the technician only delivers parts, and does not replace them. */
  readonly isSelfService?: true;
}
