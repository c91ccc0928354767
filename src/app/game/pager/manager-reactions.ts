import type { PagerCard, PagerSeverity } from '#content';
import type { Translate } from '#i18n';
import { listStatusOutcomes, type StatusOutcome } from '#session';

const reactionTones: Readonly<Record<StatusOutcome['outcome'], PagerSeverity>> = {
  estimateKept: 'good',
  estimatePadded: 'info',
  estimateMissed: 'warning',
  wasProtected: 'good',
  wasNotProtected: 'warning',
  warningJustified: 'good',
  warningNeedless: 'info',
  faultIdentified: 'good',
  faultMistaken: 'warning',
};

/**
 * Lists the manager's reactions to status updates that have proved true or false. A missed estimate belongs
 * to its outage, so that it is outdated when service returns. Any other reaction belongs to the update.
 */
export const listReactions = (world: Parameters<typeof listStatusOutcomes>[0]) =>
  listStatusOutcomes(world).flatMap(({ update, at, outcome, minutes }) => {
    const type = outcome === 'estimateMissed' ? 'users.lost' : 'command.accepted';
    const event = world.events.findLast((one) => one.type === type && one.at <= update.at);
    const number = world.goal.incident?.updates.indexOf(update) ?? 0;
    return event === undefined
      ? []
      : { event, at, turn: 'reaction' as const, number, params: { outcome, minutes } };
  });

export function createReactionCard(
  params: Readonly<Record<string, string | number>>,
  translate: Translate,
): PagerCard {
  const outcome = params['outcome'] as StatusOutcome['outcome'];
  return {
    tone: reactionTones[outcome],
    title: translate('room:pager.call.howLong.title', {}),
    body: translate(`incident:update.outcome.${outcome}`, params),
  };
}
