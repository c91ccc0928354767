import type { EvsId, World } from '#domain';
import {
  countScoredUsers,
  estimateMessagesPerMailbox,
  isInboundMailDelayed,
  listScoredEvss,
} from '#domain/selectors';
import { HOUR_MS } from '#kernel/time';
import type { Disclosure } from './disclosure.ts';

/** The users' incoming mail. */
export interface MailView {
  readonly state: 'flowing' | 'queued';
  /** The estimated messages per hour while mail is flowing, or else the messages in the queue. */
  readonly messages: number;
}

/** The queue grows in steps, so that its figure is readable and rarely needs to be repainted. */
const QUEUE_STEP_MS = 5000;

/**
 * Estimates the mail traffic from facts that the top bar, the pager and the client list already show. Returns
 * null if there are no users, or if a statement about their mail would narrow down the cause of a problem.
 */
export function projectMail(world: World, { clusterStates }: Disclosure): MailView | null {
  const servers = listScoredEvss(world);
  if (!clusterStates || servers.length === 0) return null;
  const queued = servers.reduce((sum, { id, users }) => sum + countQueuedMessages(world, id, users), 0);
  if (queued > 0) return { state: 'queued', messages: queued };
  if (servers.some(({ id, complaints }) => id in world.ledger.open || complaints !== undefined)) return null;
  const hour = world.now - ((world.startsAtMs + world.now) % HOUR_MS);
  const perHour = countScoredUsers(world) * estimateMessagesPerMailbox(world, hour, hour + HOUR_MS);
  return perHour === 0 ? null : { state: 'flowing', messages: Math.max(1, Math.round(perHour)) };
}

function countQueuedMessages(world: World, evs: EvsId, users: number): number {
  const outage = world.ledger.open[evs];
  if (outage === undefined || outage.moving === true) return 0;
  const isOnlyDelayed = outage.users === 0 && outage.hasEmptyMailboxes !== true;
  // With several kinds of client, users can lose access to a mailbox that still receives mail.
  const unavailable = world.clients === undefined ? outage.users : 0;
  const mailboxes = isOnlyDelayed || isInboundMailDelayed(world, evs) ? users : unavailable;
  if (mailboxes === 0) return 0;
  // An empty dial-tone database has accepted the mail that arrived earlier in the outage.
  const hadDialTone = world.events.some(
    ({ type, subject, at }) => type === 'users.mailMissing' && subject === evs && at >= outage.began,
  );
  const since = hadDialTone ? outage.from : outage.began;
  const until = world.now - ((world.now - since) % QUEUE_STEP_MS);
  return Math.max(1, Math.round(mailboxes * estimateMessagesPerMailbox(world, since, until)));
}
