import { setup } from 'xstate';

/** Notifies a power or link state machine that the wiring may have changed. */
export interface WiringChangedEvent {
  readonly type: 'SETTLE';
  readonly facts: { readonly live: boolean };
}

/** Tracks the last reported power state of a device. The wiring graph determines the actual state. */
export const powerMachine = setup({
  types: {
    context: {} as { readonly startsOn: boolean },
    events: {} as WiringChangedEvent,
    input: {} as { readonly live: boolean } | undefined,
  },
  actions: { poweredOn() {}, poweredOff() {} },
  guards: {
    startsOn: ({ context }) => context.startsOn,
    live: ({ event }) => event.facts.live,
    dead: ({ event }) => !event.facts.live,
  },
}).createMachine({
  id: 'power',
  context: ({ input }) => ({ startsOn: input?.live ?? false }),
  initial: 'new',
  states: {
    new: { always: [{ guard: 'startsOn', target: 'on' }, { target: 'off' }] },
    off: { on: { SETTLE: { guard: 'live', target: 'on', actions: 'poweredOn' } } },
    on: { on: { SETTLE: { guard: 'dead', target: 'off', actions: 'poweredOff' } } },
  },
});
