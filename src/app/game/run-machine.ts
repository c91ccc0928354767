import { assign, fromCallback, fromPromise, raise, setup } from 'xstate';
import type { AppServices } from '../platform/services.ts';
import { type Game, startGame } from './game.ts';
import type { AnySetup } from './game-setup.ts';
import { modes } from './modes.ts';
import { LOCK_TIMEOUT_MS, type RunLocks } from './run-locks.ts';
import type { AnyRequest, Connectable, OpenCause, Refusal } from './run-request.ts';
import { openRunStorage, type RunId } from './run-storage.ts';

/** How long another tab has to release a run before the user is told that it has not. */
const HANDOVER_TIMEOUT_MS = 5000;

/** A change to a stored run. It is made while no game is open and the run's lock is held. */
export interface RunEdit {
  /** Null if the edit needs no lock. */
  readonly run: RunId | null;
  work(): Promise<void>;
  onDone(): void;
  onError(error: unknown): void;
  /** Called instead of `work` if another tab does not release the run. */
  onBlocked(): void;
}

export interface OpenGame {
  readonly game: Game;
  readonly setup: AnySetup & Connectable<Refusal>;
}

export interface Failure {
  readonly kind: 'failure';
  readonly error: unknown;
}

interface Input {
  readonly services: AppServices;
  readonly locks: RunLocks;
}

interface Context extends Input {
  /** The run that a screen is showing or waiting for. */
  readonly request: AnyRequest | null;
  readonly cause: OpenCause;
  readonly refusal: Refusal | null;
  /** The only game. It stays open after its screen is left, for the debrief and for a quick return. */
  readonly open: OpenGame | null;
  /** Pending edits, oldest first. They take precedence over the request. */
  readonly edits: readonly RunEdit[];
}

type Event =
  | { readonly type: 'open'; readonly request: AnyRequest }
  | { readonly type: 'leave'; readonly request: AnyRequest }
  | { readonly type: 'reopen' }
  | { readonly type: 'refuse'; readonly refusal: Refusal }
  | { readonly type: 'restored'; readonly open: OpenGame }
  | { readonly type: 'edit'; readonly edit: RunEdit }
  | { readonly type: 'takeOver' }
  | { readonly type: 'lockWanted'; readonly isUrgent: boolean }
  /** Raised when the request or the edits have changed. Saving and editing are never interrupted. */
  | { readonly type: 'interrupt' };

const toFailure = (error: unknown): Failure => ({ kind: 'failure', error });

async function lockRun({ services, locks }: Input, run: RunId | null): Promise<void> {
  if (run === null) return;
  if (modes[run.mode].lock !== 'browser') return locks.release();
  await locks.acquire(run.key, openRunStorage(services.storage, run).isStored);
}

/** Starts the game in the same task that reports it, so that an interruption cannot leave it running. */
const restore = fromCallback<Event, Context>(({ input: { services, request, cause }, sendBack }) => {
  const abort = new AbortController();
  const { signal } = abort;
  const run = async () => {
    if (request === null) return;
    const stored = await openRunStorage(services.storage, request).read();
    const restored = await request.restore({ services, stored, cause, signal });
    if (signal.aborted) return;
    if (!restored.ok) return sendBack({ type: 'refuse', refusal: restored.error });
    sendBack({
      type: 'restored',
      open: { game: startGame(services, request, restored.value), setup: restored.value },
    });
  };
  run().catch((error) => sendBack({ type: 'refuse', refusal: toFailure(error) }));
  return () => abort.abort();
});

const connect = fromCallback<Event, Context>(({ input: { open }, sendBack }) =>
  open?.setup.connect?.(open.game, {
    reopen: () => sendBack({ type: 'reopen' }),
    end: (refusal) => sendBack({ type: 'refuse', refusal }),
  }),
);

const withContext = ({ context }: { readonly context: Context }) => context;

/** Opens, locks, restores, plays and closes one run at a time. */
export const runMachine = setup({
  types: { input: {} as Input, context: {} as Context, events: {} as Event },
  actors: {
    restore,
    connect,
    lock: fromPromise<void, Context>(({ input }) => lockRun(input, input.request)),
    lockForEdit: fromPromise<void, Context>(({ input }) => {
      const granted = lockRun(input, input.edits[0]?.run ?? null);
      input.locks.insist();
      return granted;
    }),
    edit: fromPromise<void, Context>(async ({ input: { edits } }) => {
      const [edit] = edits;
      await edit?.work().then(edit.onDone, edit.onError);
    }),
    close: fromPromise<void, Context>(async ({ input }) => input.open?.game.close()),
    handOver: fromPromise<void, Context>(async ({ input }) => {
      await input.open?.game.close();
      await input.locks.release();
    }),
  },
  guards: {
    isCurrent: ({ context, event }) => 'request' in event && event.request === context.request,
    canReuse: ({ context: { open }, event }) =>
      event.type === 'open' && open !== null && event.request.canReuse?.(open.game) === true,
    mustYield: ({ context, event }) =>
      event.type === 'lockWanted' && (event.isUrgent || context.request === null),
  },
  actions: {
    interrupt: raise({ type: 'interrupt' }),
    setRequest: assign(({ event }) => ({
      request: event.type === 'open' ? event.request : null,
      cause: 'open' as const,
      refusal: null,
    })),
    prepareReopen: assign({ cause: 'reopen', refusal: null }),
    forgetGame: assign({ open: null }),
    dropEdit: assign({ edits: ({ context }) => context.edits.slice(1) }),
    insist: ({ context }) => context.locks.insist(),
    cancelLock: ({ context }) => context.locks.cancel(),
  },
}).createMachine({
  id: 'run',
  context: ({ input }) => ({ ...input, request: null, cause: 'open', refusal: null, open: null, edits: [] }),
  initial: 'idle',
  on: {
    open: { actions: ['setRequest', 'interrupt'] },
    leave: { guard: 'isCurrent', actions: ['setRequest', 'interrupt'] },
    reopen: { actions: ['prepareReopen', 'interrupt'] },
    refuse: { actions: [assign({ refusal: ({ event }) => event.refusal }), 'interrupt'] },
    edit: {
      actions: [
        assign({ edits: ({ context, event }) => [...context.edits, event.edit] }),
        'prepareReopen',
        'interrupt',
      ],
    },
  },
  states: {
    idle: {
      always: [
        { guard: ({ context }) => context.edits.length > 0, target: 'editing' },
        { guard: ({ context }) => context.request !== null && context.refusal !== null, target: 'refused' },
        { guard: ({ context }) => context.request !== null, target: 'locking' },
      ],
      on: { lockWanted: 'handingOver' },
    },
    locking: {
      invoke: { src: 'lock', input: withContext, onDone: 'restoring' },
      on: { interrupt: { target: 'idle', actions: 'cancelLock' } },
      initial: 'requested',
      states: {
        requested: { after: { [LOCK_TIMEOUT_MS]: 'inOtherTab' } },
        inOtherTab: { entry: assign({ cause: 'handover' }), on: { takeOver: 'takingOver' } },
        takingOver: { entry: 'insist', after: { [HANDOVER_TIMEOUT_MS]: 'blocked' } },
        blocked: {},
      },
    },
    restoring: {
      invoke: { src: 'restore', input: withContext },
      on: {
        restored: { target: 'playing', actions: assign({ open: ({ event }) => event.open, refusal: null }) },
        interrupt: 'idle',
      },
    },
    refused: {
      on: {
        // The refusal stays on the screen during a retry.
        reopen: { target: 'locking', actions: assign({ cause: 'reopen' }) },
        lockWanted: { guard: 'mustYield', target: 'handingOver', actions: 'prepareReopen' },
        interrupt: 'idle',
      },
    },
    playing: {
      on: {
        open: { guard: 'canReuse', target: '.shown', actions: 'setRequest' },
        leave: { guard: 'isCurrent', target: '.hidden', actions: 'setRequest' },
        lockWanted: { guard: 'mustYield', target: 'handingOver' },
        interrupt: 'closing',
      },
      initial: 'shown',
      states: {
        shown: {
          invoke: {
            src: 'connect',
            input: withContext,
            onError: {
              target: '#run.closing',
              actions: assign({ refusal: ({ event }) => toFailure(event.error) }),
            },
          },
        },
        hidden: {},
      },
    },
    closing: {
      exit: 'forgetGame',
      invoke: {
        src: 'close',
        input: withContext,
        onDone: 'idle',
        onError: { target: 'idle', actions: assign({ refusal: ({ event }) => toFailure(event.error) }) },
      },
    },
    handingOver: {
      exit: 'forgetGame',
      invoke: {
        src: 'handOver',
        input: withContext,
        onDone: 'idle',
        onError: { target: 'idle', actions: assign({ refusal: ({ event }) => toFailure(event.error) }) },
      },
    },
    editing: {
      initial: 'locking',
      states: {
        locking: {
          invoke: { src: 'lockForEdit', input: withContext, onDone: 'working' },
          after: {
            [HANDOVER_TIMEOUT_MS]: {
              target: '#run.idle',
              actions: ['cancelLock', ({ context }) => context.edits[0]?.onBlocked(), 'dropEdit'],
            },
          },
        },
        working: {
          invoke: { src: 'edit', input: withContext, onDone: { target: '#run.idle', actions: 'dropEdit' } },
        },
      },
    },
  },
});
