import { setup } from 'xstate';
import type { WiringChangedEvent } from './power-machine.ts';

/** Tracks the last reported link state of a data port and emits an action when it changes. */
export const linkMachine = setup({
  types: {
    context: {} as { readonly startsUp: boolean },
    events: {} as WiringChangedEvent,
    input: {} as { readonly live: boolean } | undefined,
  },
  actions: { linkUp() {}, linkDown() {} },
  guards: {
    startsUp: ({ context }) => context.startsUp,
    live: ({ event }) => event.facts.live,
    dead: ({ event }) => !event.facts.live,
  },
}).createMachine({
  id: 'link',
  context: ({ input }) => ({ startsUp: input?.live ?? false }),
  initial: 'new',
  states: {
    new: { always: [{ guard: 'startsUp', target: 'up' }, { target: 'down' }] },
    down: { on: { SETTLE: { guard: 'live', target: 'up', actions: 'linkUp' } } },
    up: { on: { SETTLE: { guard: 'dead', target: 'down', actions: 'linkDown' } } },
  },
});
