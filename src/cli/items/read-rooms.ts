import type { GivenRoom } from '#scenarios';
import { builtInItems, readItems, readObjectives } from './read-items.ts';
import { sound } from './read-stock.ts';
import { roomOf } from './room-of.ts';

/** Reads the simulator setup for trying each built-in question, keyed by question ID. */
export function readRooms(): Readonly<Record<string, GivenRoom>> {
  const objectives = sound(readObjectives());
  const written = builtInItems().flatMap((path) => sound(readItems(path, objectives)));
  return Object.fromEntries(written.map(({ item }) => [item.id, roomOf(item)]));
}
