import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Part } from '../slots.ts';
import type { LoosePart } from '../world.ts';

/** The state of a part (HW-41). A `Starting` part has been inserted, but is not in service yet. */
export const partStates = [
  'Ok',
  'Failed',
  'Absent',
  'Starting',
  'Predictive',
  'Rebuilding',
  'Spare',
  'Charging',
] as const;

export type PartState = (typeof partStates)[number];

/** How one kind of part is stored in the world. */
export interface PartBehavior {
  readonly getState: (world: World, part: Part) => PartState;
  /** Takes out the installed part, and returns it. */
  readonly remove: (tx: Tx, part: Part) => LoosePart;
  /** Puts a part into the empty slot. */
  readonly install: (tx: Tx, part: Part, spare: LoosePart) => void;
  /** Completes an installation whose timer has expired. */
  readonly finishInstalling?: (tx: Tx, part: Part) => void;
  /** Makes the installed part fail. */
  readonly fail: (tx: Tx, part: Part) => void;
  /** Makes the slot hold a working part immediately. */
  readonly heal: (tx: Tx, part: Part) => void;
}

/** The time from inserting a part until it is in service. A card includes closing the server's cover [SIM]. */
export const installTimesMs = {
  drive: 30_000,
  supply: 15_000,
  controller: 120_000,
  battery: 7_200_000, // HW-24
  networkCard: 180_000,
  hba: 180_000,
  scsiCard: 180_000,
  cable: 30_000,
} as const;

export function startInstallTimer(tx: Tx, { name, kind }: Part): void {
  tx.schedule('parts', { type: 'INSTALLED', part: name }, installTimesMs[kind], name);
}

export const cancelInstallTimer = (tx: Tx, { name }: Part): void => tx.cancel('parts', name);
