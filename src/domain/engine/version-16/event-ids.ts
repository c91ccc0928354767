import type { World } from '../../core/world.ts';

/** The IDs that release 1.1.0 corrected in every cluster, and those that it corrected in current clusters. */
const CORRECTED: Readonly<Record<number, number>> = { 1012: 1005 };
const CORRECTED_IN_CURRENT: Readonly<Record<number, number>> = {
  528: 4624,
  538: 4634,
  1079: 1653,
  1122: 1650,
  1123: 1650,
  1145: 1230,
  4201: 32,
  4202: 27,
};

/** Converts an event ID in a custom level or question to the one that is logged today. */
export const migrateEventId = (id: number, generation: World['generation']): number =>
  CORRECTED[id] ?? (generation === 'current' ? CORRECTED_IN_CURRENT[id] : undefined) ?? id;
