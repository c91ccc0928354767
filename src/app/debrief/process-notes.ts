import type { World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { t } from '#i18n';
import { formatSimulatedClock } from '../play/clock-text.ts';

/** Describes lapses in handling the incident that a replay cannot measure in user-minutes. */
export function listProcessNotes(world: World): readonly string[] {
  const premature = (world.goal.incident?.updates ?? [])
    .filter(({ status }) => status === 'resolved')
    .map(({ at, affected }) => ({ time: formatSimulatedClock(world, at), count: affected }))
    .find(({ count }) => count > 0);
  const count = eventsSinceRunStart(world.events).filter(
    ({ type }) => type === 'technician.foundNothing',
  ).length;
  return [
    ...(premature === undefined ? [] : [t('debrief:mistakes.prematureUpdate', premature)]),
    ...(count === 0 ? [] : [t('debrief:mistakes.needlessVisits', { count })]),
  ];
}
