import type { ClientKind, World } from '#domain';
import { findMailbox, findMailSymptom, type MailSymptom, type MessageStatus, sendTestMessage } from '#prompt';

export interface TestMessage {
  readonly number: number;
  readonly status: MessageStatus;
}

/** What the mail client showed at its last connection attempt. It does not update by itself. */
export interface MailSession {
  /** The time of day of the attempt. */
  readonly atMs: number;
  readonly symptom: MailSymptom | null;
  /** The most recent test messages, newest first. */
  readonly messages: readonly TestMessage[];
}

const MAX_MESSAGES = 5;

/** Connects to the mailbox and tries again to deliver every message that has not arrived. */
export function connect(
  world: World,
  alias: string,
  client: ClientKind,
  messages: readonly TestMessage[],
): MailSession {
  const atMs = world.startsAtMs + world.now;
  const mailbox = findMailbox(world, alias);
  if (mailbox === undefined) return { atMs, symptom: 'logonFailed', messages };
  const status = sendTestMessage(world, mailbox, client);
  // A message that has left the workstation does not return to the Outbox.
  const isSettled = (message: TestMessage) => message.status === 'delivered' || status === 'notSent';
  return {
    atMs,
    symptom: findMailSymptom(world, mailbox, client),
    messages: messages.map((message) => (isSettled(message) ? message : { ...message, status })),
  };
}

/** Puts a new test message in the Outbox. */
export function addTestMessage(messages: readonly TestMessage[]): readonly TestMessage[] {
  const message: TestMessage = { number: (messages[0]?.number ?? 0) + 1, status: 'notSent' };
  return [message, ...messages].slice(0, MAX_MESSAGES);
}
