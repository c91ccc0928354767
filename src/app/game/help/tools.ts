import type { ConsoleId } from '#levels';
import { createStore, type Store } from '../../platform/store/external-store.ts';
import type { Game } from '../game.ts';

const stores = new WeakMap<Game, Store<readonly ConsoleId[]>>();

/** Returns the consoles that a game offers: those of its level, and any that Help has added. */
export function getToolStore(game: Game): Store<readonly ConsoleId[]> {
  const store = stores.get(game) ?? createStore(game.session.level.tools);
  stores.set(game, store);
  return store;
}
