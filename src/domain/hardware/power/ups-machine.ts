import { setup } from 'xstate';

export interface UpsFacts {
  /** `failed` means that the UPS itself has failed or has lost its site. */
  readonly input: 'live' | 'dead' | 'failed';
  readonly isOverloaded: boolean;
}

interface UpsEvent {
  readonly type: 'SETTLE' | 'LOAD_CHANGED';
  readonly facts: UpsFacts;
}

/** The lifecycle of a UPS that has a battery (HW-37 to HW-40). */
export const upsMachine = setup({
  types: { events: {} as UpsEvent },
  actions: {
    stop() {},
    charge() {},
    discharge() {},
    reportInputLost() {},
    reportInputRestored() {},
    reportRestart() {},
    reportDepleted() {},
    reportOverloadShutdown() {},
  },
  guards: {
    hasInput: ({ event }) => event.facts.input === 'live',
    lostInput: ({ event }) => event.facts.input === 'dead',
    hasFailed: ({ event }) => event.facts.input === 'failed',
    isOverloaded: ({ event }) => event.facts.isOverloaded,
    isWithinRating: ({ event }) => !event.facts.isOverloaded,
  },
  delays: { runtimeMs: 0, overloadMs: 0 },
}).createMachine({
  id: 'ups',
  initial: 'off',
  states: {
    off: { on: { SETTLE: { guard: 'hasInput', target: 'online', actions: 'reportRestart' } } },
    online: {
      entry: 'charge',
      initial: 'normal',
      on: {
        SETTLE: [
          { guard: 'hasFailed', target: 'off', actions: 'stop' },
          { guard: 'lostInput', target: 'onBattery', actions: 'reportInputLost' },
        ],
      },
      states: {
        normal: { on: { SETTLE: { guard: 'isOverloaded', target: 'overloaded' } } },
        overloaded: { on: { SETTLE: { guard: 'isWithinRating', target: 'normal' } } },
      },
    },
    onBattery: {
      entry: 'discharge',
      initial: 'normal',
      after: { runtimeMs: { target: 'off', actions: ['stop', 'reportDepleted'] } },
      on: {
        SETTLE: [
          { guard: 'hasFailed', target: 'off', actions: 'stop' },
          { guard: 'hasInput', target: 'online', actions: 'reportInputRestored' },
        ],
        LOAD_CHANGED: { target: 'onBattery', reenter: true },
      },
      states: {
        normal: { on: { SETTLE: { guard: 'isOverloaded', target: 'overloaded' } } },
        overloaded: {
          after: { overloadMs: { target: '#ups.off', actions: ['stop', 'reportOverloadShutdown'] } },
          on: { SETTLE: { guard: 'isWithinRating', target: 'normal' } },
        },
      },
    },
  },
});
