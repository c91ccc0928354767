import type { World } from '#domain';

/** Returns when a statechart's named delay expires, or null if the timer is not running. */
export function findDelayEnd(world: World, chart: string, delay: string): number | null {
  const prefix = `xstate.after.${delay}.`;
  return world.queue.find(({ to, event }) => to === chart && event.type.startsWith(prefix))?.at ?? null;
}

/** Returns when the recipient's timer with this ID expires, or null if it is not running. */
export function findTimerEnd(world: World, recipient: string, id: string): number | null {
  return world.queue.find(({ to, timerId }) => to === recipient && timerId === id)?.at ?? null;
}
