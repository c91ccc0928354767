import { getLevelStorageKey, hasOwnDesigns } from '#classroom';
import type { CompiledLevel } from '#levels';
import type { Lab, SeatIn } from '../classes/class-kinds.ts';
import type { ClassStore } from './class-store.ts';
import { fromJson } from './json.ts';

/** Identifies the level that a seat plays. A removed seat and its replacement differ only in their seeds. */
export const getSeatLevelKey = ({ id, seed, class: lab }: SeatIn<Lab>): string =>
  hasOwnDesigns(lab) ? `${id} ${seed}` : getLevelStorageKey(lab);

/** Returns the level that a seat plays, which is its lab's unless the trainee operates their own design. */
export async function readSeatLevel(store: ClassStore, seat: SeatIn<Lab>): Promise<CompiledLevel | null> {
  if (!hasOwnDesigns(seat.class)) return store.level(getLevelStorageKey(seat.class));
  const row = await store.db
    .selectFrom('seat_levels')
    .select('body')
    .where('seat', '=', seat.id)
    .executeTakeFirst();
  return row === undefined ? null : fromJson(row.body);
}
