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

/** Puts the tool that the trainee has opened first, so that the coach and the hints follow it. */
export function preferTool(game: Game, id: 'powershell' | 'failover-cluster-manager'): void {
  const store = getToolStore(game);
  const tools = store.get();
  if (tools.indexOf(id) > 0) store.set([id, ...tools.filter((one) => one !== id)]);
}
