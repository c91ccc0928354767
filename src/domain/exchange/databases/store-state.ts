import { chartStatePath } from '../../core/charts.ts';
import type { World } from '../../core/world.ts';
import type { MessageStore } from '../world.ts';
import type { StoreContext } from './store-machine.ts';

/** Returns the state of a store's statechart as a dotted path, such as `dismounted.dirty`. */
export const getStoreState = (world: World, { id }: MessageStore): string => chartStatePath(world, id);

export const getStoreContext = ({ charts }: World, { id }: MessageStore): StoreContext =>
  charts[id]?.context as StoreContext;

/** Whether the store stays dismounted until an administrator mounts it. */
export const isKeptDismounted = (world: World, store: MessageStore): boolean =>
  !getStoreContext(world, store).mountsAtStartup;

/** Whether a restore, a database tool or a merge is using the store's database. */
export const hasDatabaseJob = (world: World, store: MessageStore): boolean =>
  getStoreContext(world, store).job !== null;

/** Whether GOexchange has dismounted the store for maintenance (GX-28). */
export const isInMaintenance = (world: World, store: MessageStore): boolean =>
  getStoreContext(world, store).agent !== null;
