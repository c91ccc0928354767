import { assign, setup } from 'xstate';

/** The computer state that guards can read when an event is delivered. */
export interface ComputerFacts {
  /** Whether the server has power, is switched on and is not broken. */
  readonly deviceOn: boolean;
  /** False if the system disk has failed or is a blank replacement. */
  readonly bootable: boolean;
  /** True if Windows is not installed, in which case the server boots from CD. */
  readonly bare: boolean;
}

/**
 * An event for the computer state machine. The wiring raises `POWER_ON` and `POWER_LOST`. Users, Windows and
 * faults raise the others. `SYSTEM_LOST` reports a system disk failure. `SETUP` and `SETUP_DONE` mark the
 * start and end of an installation or recovery from CD.
 */
export type ComputerEvent = {
  readonly type:
    | 'POWER_ON'
    | 'POWER_LOST'
    | 'SHUT_DOWN'
    | 'RESTART'
    | 'HANG'
    | 'SYSTEM_LOST'
    | 'SETUP'
    | 'SETUP_DONE';
  readonly facts: ComputerFacts;
};

/**
 * The context of the computer state machine. `restart` means that a boot follows the current shutdown.
 * `unclean` means that Windows last stopped unexpectedly.
 */
export interface ComputerContext {
  readonly startsRunning: boolean;
  readonly startsBare?: boolean;
  readonly restart: boolean;
  readonly unclean: boolean;
}

/**
 * Models the Windows lifecycle on one server. After a power loss, the server stays off until its power button
 * is pressed (the BIOS default).
 */
export const computerMachine = setup({
  types: {
    context: {} as ComputerContext,
    events: {} as ComputerEvent,
    input: {} as { readonly running: boolean; readonly bare?: boolean } | undefined,
  },
  actions: {
    started(_, _params: { unexpectedShutdown: boolean }) {},
    stopping() {},
    stopped() {},
    died() {},
    leftForSetup() {},
    setupLost() {},
    hung() {},
    switchOff() {},
    noSystem() {},
    markClean: assign({ unclean: false }),
    markUnclean: assign({ unclean: true }),
    planRestart: assign({ restart: true }),
    planPowerOff: assign({ restart: false }),
  },
  guards: {
    startsRunning: ({ context }) => context.startsRunning,
    startsBare: ({ context }) => context.startsRunning && context.startsBare === true,
    restarts: ({ context }) => context.restart,
    startsWindows: ({ event }) => event.facts.deviceOn && event.facts.bootable && !event.facts.bare,
    bootsFromCd: ({ event }) => event.facts.deviceOn && event.facts.bootable && event.facts.bare,
    findsNoSystem: ({ event }) => event.facts.deviceOn && !event.facts.bootable,
  },
  delays: { bootMs: 0, shutdownMs: 0 },
}).createMachine({
  id: 'computer',
  context: ({ input }) => ({
    startsRunning: input?.running ?? false,
    ...(input?.bare === true ? { startsBare: true } : {}),
    restart: false,
    unclean: false,
  }),
  initial: 'new',
  states: {
    /** A transient state that lets a level start with servers already running. */
    new: {
      always: [
        { guard: 'startsBare', target: 'setup' },
        { guard: 'startsRunning', target: 'running' },
        { target: 'off' },
      ],
    },
    off: {
      on: {
        POWER_ON: [
          { guard: 'startsWindows', target: 'starting' },
          { guard: 'bootsFromCd', target: 'setup' },
          { guard: 'findsNoSystem', target: 'noSystem', actions: 'noSystem' },
        ],
        POWER_LOST: { actions: 'switchOff' },
      },
    },
    starting: {
      after: {
        bootMs: {
          target: 'running',
          actions: [
            {
              type: 'started',
              params: ({ context }: { context: ComputerContext }) => ({
                unexpectedShutdown: context.unclean,
              }),
            },
            'markClean',
          ],
        },
      },
      on: {
        SYSTEM_LOST: { target: 'noSystem', actions: 'noSystem' },
        POWER_LOST: { target: 'off', actions: ['switchOff', 'died', 'markUnclean'] },
      },
    },
    running: {
      on: {
        SHUT_DOWN: { target: 'shuttingDown', actions: ['planPowerOff', 'stopping'] },
        RESTART: { target: 'shuttingDown', actions: ['planRestart', 'stopping'] },
        SETUP: { target: 'setup', actions: ['leftForSetup', 'markClean'] },
        HANG: { target: 'hung', actions: ['hung', 'markUnclean'] },
        SYSTEM_LOST: { target: 'hung', actions: ['hung', 'markUnclean'] },
        POWER_LOST: { target: 'off', actions: ['switchOff', 'died', 'markUnclean'] },
      },
    },
    shuttingDown: {
      after: {
        shutdownMs: [
          { guard: 'restarts', target: 'starting', actions: 'stopped' },
          { target: 'off', actions: ['stopped', 'switchOff'] },
        ],
      },
      on: {
        HANG: { target: 'hung', actions: ['hung', 'markUnclean'] },
        SYSTEM_LOST: { target: 'hung', actions: ['hung', 'markUnclean'] },
        POWER_LOST: { target: 'off', actions: ['switchOff', 'died', 'markUnclean'] },
      },
    },
    /** The server is on but unresponsive. It must be forced off, for example by holding the power button. */
    hung: {
      on: { POWER_LOST: { target: 'off', actions: ['switchOff', 'died'] } },
    },
    /** The BIOS found no operating system, so the server can boot only from CD. */
    noSystem: {
      on: { SETUP: 'setup', POWER_LOST: { target: 'off', actions: 'switchOff' } },
    },
    /** Setup or recovery is running from CD or waiting for input. The installed system boots afterward. */
    setup: {
      on: {
        SETUP_DONE: { target: 'starting', actions: 'markClean' },
        SYSTEM_LOST: { target: 'noSystem', actions: ['setupLost', 'noSystem'] },
        POWER_LOST: { target: 'off', actions: ['switchOff', 'setupLost'] },
      },
    },
  },
});
