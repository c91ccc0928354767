import { assign, fromPromise, raise, setup } from 'xstate';
import type { ExamAction } from '#exam';

/** How often the exam timer is updated. */
const TICK_MS = 1000;
const SYNC_INTERVAL_MS = 5000;

/** The operations whose order the machine controls. */
export interface ExamSyncTasks {
  /** Updates the timer, and finishes the exam when the time is up. */
  tick(): void;
  /** Whether the action ends a lab or an exam with labs, so that the open lab must be saved first. */
  endsLab(action: ExamAction): boolean;
  saveLab(): Promise<void>;
  /** Adds an action to the local record. */
  record(action: ExamAction): void;
  /** Sends all unacknowledged data. Resolves to whether the server accepted it and more is waiting. */
  send(): Promise<boolean>;
}

interface Context {
  readonly tasks: ExamSyncTasks;
  /** The actions that have not been recorded yet, oldest first. */
  readonly queue: readonly ExamAction[];
  /** When the last request started. */
  readonly sentAt: number;
}

type Event =
  | { readonly type: 'act'; readonly action: ExamAction }
  | { readonly type: 'sync' }
  /** Stops the timers. Actions that are under way are still recorded and sent. */
  | { readonly type: 'close' };

/** Records a candidate's actions in order, and sends them to the server with one request at a time. */
export const examSyncMachine = setup({
  types: { input: {} as ExamSyncTasks, context: {} as Context, events: {} as Event },
  actors: {
    saveLab: fromPromise<void, ExamSyncTasks>(({ input }) => input.saveLab()),
    send: fromPromise<boolean, ExamSyncTasks>(({ input }) => input.send()),
  },
  guards: {
    hasAction: ({ context }) => context.queue.length > 0,
    endsLab: ({ context: { queue, tasks } }) => queue[0] !== undefined && tasks.endsLab(queue[0]),
    isSyncDue: ({ context }) => performance.now() - context.sentAt >= SYNC_INTERVAL_MS,
  },
  actions: {
    tick: ({ context }) => context.tasks.tick(),
    record: ({ context: { queue, tasks } }) => queue[0] && tasks.record(queue[0]),
    dequeue: assign({ queue: ({ context }) => context.queue.slice(1) }),
    sync: raise({ type: 'sync' }),
  },
}).createMachine({
  id: 'examSync',
  // The first tick syncs, because the previous page may have left work unsent.
  context: ({ input }) => ({ tasks: input, queue: [], sentAt: Number.NEGATIVE_INFINITY }),
  type: 'parallel',
  states: {
    timer: {
      initial: 'running',
      states: {
        running: {
          on: { close: 'stopped' },
          after: {
            [TICK_MS]: [
              { guard: 'isSyncDue', target: 'running', reenter: true, actions: ['tick', 'sync'] },
              { target: 'running', reenter: true, actions: 'tick' },
            ],
          },
        },
        stopped: {},
      },
    },
    actions: {
      on: { act: { actions: assign({ queue: ({ context, event }) => [...context.queue, event.action] }) } },
      initial: 'idle',
      states: {
        idle: {
          always: [
            { guard: 'endsLab', target: 'savingLab' },
            { guard: 'hasAction', target: 'recording' },
          ],
        },
        savingLab: {
          // If the save fails, the lab's last autosave counts.
          invoke: {
            src: 'saveLab',
            input: ({ context }) => context.tasks,
            onDone: 'recording',
            onError: 'recording',
          },
        },
        recording: { entry: ['record', 'dequeue', 'sync'], always: 'idle' },
      },
    },
    request: {
      initial: 'idle',
      states: {
        idle: { on: { sync: 'sending' } },
        sending: {
          entry: assign({ sentAt: () => performance.now() }),
          invoke: {
            src: 'send',
            input: ({ context }) => context.tasks,
            onDone: [{ guard: ({ event }) => event.output, target: 'sending', reenter: true }, 'idle'],
            onError: 'idle',
          },
        },
      },
    },
  },
});
