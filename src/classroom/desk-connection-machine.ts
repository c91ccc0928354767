import { assign, enqueueActions, fromCallback, raise, setup } from 'xstate';
import type { Desk } from './desk.ts';
import type { DeskSyncState, DisconnectReason, LogAck, ServerMessage } from './messages.ts';

/** An open socket. Message delivery is not guaranteed. */
export interface Socket {
  send(text: string): void;
  close(): void;
}

/** The network, clock and random numbers that a connection depends on. */
export interface SocketHost {
  /** Connects to the server. */
  open(on: { opened(): void; heard(text: string): void; closed(): void }): Socket;
  /** Returns the wall-clock time in ms. */
  now(): number;
  /** Returns a random number between 0 and 1. */
  random(): number;
}

/**
 * The initial and maximum reconnect delays. Jitter is added so that a class does not reconnect all at once.
 */
const RECONNECT_MS = { first: 200, longest: 5000 };
/** Multiplies each reconnect delay. Doubling would make the last delay as long as the outage itself. */
const BACKOFF_FACTOR = 1.5;
/** The desk reconnects if a message is not acknowledged within this time. */
const TIMEOUT_MS = 10_000;
/** How often a desk sends its state while simulated time is advancing. */
const SYNC_INTERVAL_MS = 1000;
/** How often an idle desk resends its state, so that the instructor sees it as online. */
const HEARTBEAT_MS = 10_000;

export interface ConnectionInput {
  readonly desk: Desk;
  readonly token: string;
  readonly host: SocketHost;
  readonly onEnded: (why: DisconnectReason) => void;
}

interface Context extends ConnectionInput {
  /** The next reconnect delay, before jitter. */
  readonly delayMs: number;
  /** The log position that the server has stored. It is known only while the desk is signed in. */
  readonly ack: LogAck;
  readonly lastSent: { readonly text: string; readonly at: number } | null;
  readonly waitsSince: DeskSyncState['waitsSince'];
}

type Message<T extends ServerMessage['t']> = Extract<ServerMessage, { t: T }> & { readonly type: T };

type Event =
  | { [T in ServerMessage['t']]: Message<T> }[ServerMessage['t']]
  | { readonly type: 'sync' }
  | { readonly type: 'close' }
  | { readonly type: 'sent' }
  | { readonly type: 'acknowledged' }
  | { readonly type: 'disconnected' };

const NOTHING_STORED: LogAck = { attempt: 0, seq: 0 };

const socket = fromCallback<{ type: 'send'; text: string }, ConnectionInput>(
  ({ input, sendBack, receive }) => {
    const { desk, token, host } = input;
    const opened = host.open({
      opened: () => opened.send(JSON.stringify(desk.hello(token))),
      heard(text) {
        const message = JSON.parse(text) as ServerMessage;
        sendBack({ ...message, type: message.t });
      },
      closed: () => sendBack({ type: 'disconnected' }),
    });
    receive(({ text }) => opened.send(text));
    return () => opened.close();
  },
);

const getWaitsSince = ({ host, waitsSince }: Context, hasEntries: boolean) =>
  hasEntries ? (waitsSince ?? host.now()) : null;

/**
 * A desk's connection to the class server. It never blocks the game: unacknowledged log entries are resent
 * from the position that the server reports.
 */
export const deskConnectionMachine = setup({
  types: { input: {} as ConnectionInput, context: {} as Context, events: {} as Event },
  actors: { socket },
  delays: { reconnect: ({ context: { delayMs, host } }) => delayMs * (0.5 + host.random()) },
  actions: {
    sync: raise({ type: 'sync' }),
    noteUnsentEntries: assign({
      waitsSince: ({ context }) => getWaitsSince(context, context.desk.hasEntriesAfter(NOTHING_STORED)),
    }),
    sendChanges: enqueueActions(({ context, enqueue }) => {
      const { desk, host, ack, lastSent } = context;
      const update = desk.nextUpdate(ack);
      const sent = { text: JSON.stringify(update), at: host.now() };
      enqueue.assign({ waitsSince: getWaitsSince(context, update.entries.length > 0) });
      if (sent.text === lastSent?.text && sent.at - lastSent.at < HEARTBEAT_MS) return;
      enqueue.assign({ lastSent: sent });
      enqueue.sendTo('socket', { type: 'send', text: sent.text });
      enqueue.raise({ type: 'sent' });
    }),
  },
}).createMachine({
  id: 'deskConnection',
  context: ({ input }) => ({
    ...input,
    delayMs: RECONNECT_MS.first,
    ack: NOTHING_STORED,
    lastSent: null,
    waitsSince: null,
  }),
  on: { sync: { actions: 'noteUnsentEntries' }, close: '.ended' },
  initial: 'online',
  states: {
    online: {
      invoke: { id: 'socket', src: 'socket', input: ({ context }) => context },
      on: {
        disconnected: 'offline',
        orders: {
          // If earlier commands are missing, reconnect to fetch them.
          actions: ({ context, event, self }) =>
            self.send({ type: context.desk.receiveCommands(event) ? 'sync' : 'disconnected' }),
        },
        over: { target: 'ended', actions: ({ context, event }) => context.onEnded(event.why) },
      },
      initial: 'signingIn',
      states: {
        signingIn: {
          on: {
            welcome: {
              target: 'signedIn',
              actions: [
                assign({ ack: ({ event }) => event.kept, lastSent: null, delayMs: RECONNECT_MS.first }),
                ({ context: { desk, host }, event }) => desk.setClockOffset(event.clock - host.now()),
                'sync',
              ],
            },
          },
        },
        signedIn: {
          on: {
            kept: {
              target: '.idle',
              actions: [
                assign({ ack: ({ event: { attempt, seq } }) => ({ attempt, seq }) }),
                ({ context: { desk, ack } }) => desk.acknowledge(ack),
                raise({ type: 'acknowledged' }),
              ],
            },
          },
          initial: 'idle',
          states: {
            idle: {
              on: {
                sync: { actions: 'sendChanges' },
                sent: 'awaitingAck',
                // Send any entries that were added in the meantime, or the next chunk of a long log.
                acknowledged: [
                  {
                    guard: ({ context: { desk, ack } }) => desk.hasEntriesAfter(ack),
                    actions: 'sendChanges',
                  },
                  { actions: assign({ waitsSince: null }) },
                ],
              },
              after: { [SYNC_INTERVAL_MS]: { target: 'idle', reenter: true, actions: 'sync' } },
            },
            awaitingAck: {
              on: { sync: {} },
              after: { [TIMEOUT_MS]: '#deskConnection.offline' },
            },
          },
        },
      },
    },
    offline: {
      after: {
        reconnect: {
          target: 'online',
          actions: assign({
            delayMs: ({ context }) => Math.min(context.delayMs * BACKOFF_FACTOR, RECONNECT_MS.longest),
          }),
        },
      },
    },
    ended: { type: 'final' },
  },
});
