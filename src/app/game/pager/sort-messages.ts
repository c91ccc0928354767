import type { StatusUpdate } from '#domain';
import type { PagerMessage } from './pager-messages.ts';
import { listAnswers } from './status-updates.ts';

/**
 * Sorts messages newest first. The latest report of an ongoing outage is pinned to the top, unless the newest
 * message is urgent. In a shift, which passes its `updates`, the manager's questions and the tickets stay
 * ahead of all but the newest message until they are answered.
 */
export function sortMessagesForDisplay(
  messages: readonly PagerMessage[],
  isCurrent: (message: PagerMessage) => boolean,
  updates?: readonly StatusUpdate[],
): readonly PagerMessage[] {
  const newest = messages.toReversed();
  const current = newest.filter(isCurrent);
  const outageReport = newest[0]?.isUrgent ? undefined : current.find(({ isOutage }) => isOutage);
  const unanswered = current.filter((one) => updates !== undefined && listAnswers(updates, one).length === 0);
  const pinned = [
    outageReport,
    unanswered.find(({ isQuestion }) => isQuestion),
    newest[0],
    ...unanswered.filter(({ isTicket }) => isTicket),
  ];
  return [...new Set([...pinned.filter((one) => one !== undefined), ...newest])];
}
