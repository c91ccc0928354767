import type { World } from '#domain';
import { eventsSinceRunStart, WRAP_UP_MS } from '#domain/selectors';
import { t } from '#i18n';
import { findFutileMove, findVersionMismatch, listStatusOutcomes } from '#session';
import { formatSimulatedClock } from '../room/clock-text.ts';

/** Describes lapses in handling the incident that a replay cannot measure in user-minutes. */
export function listProcessNotes(world: World): readonly string[] {
  const premature = (world.goal.incident?.updates ?? [])
    .filter(({ status }) => status === 'resolved')
    .map(({ at, affected }) => ({ time: formatSimulatedClock(world, at), count: affected }))
    .find(({ count }) => count > 0);
  const count = eventsSinceRunStart(world.events).filter(
    ({ type }) => type === 'technician.foundNothing',
  ).length;
  const failures = [
    ['debrief:mistakes.versionMismatch', findVersionMismatch(world)],
    ['debrief:mistakes.futileMove', findFutileMove(world)],
  ] as const;
  const outcomes = listStatusOutcomes(world);
  const falseClaims = (['estimateMissed', 'wasNotProtected'] as const).flatMap((outcome) => {
    const first = outcomes.find((one) => one.outcome === outcome);
    if (first === undefined) return [];
    const time = formatSimulatedClock(world, first.update.at);
    return t(`debrief:mistakes.${outcome}`, { time, minutes: first.minutes });
  });
  const { wrapUpFrom, endedAt } = world.goal;
  const hasExpired = wrapUpFrom !== null && endedAt !== null && endedAt - wrapUpFrom >= WRAP_UP_MS;
  return [
    ...failures.flatMap(([key, failure]) =>
      failure === undefined ? [] : t(key, { ...failure, time: formatSimulatedClock(world, failure.at) }),
    ),
    ...(premature === undefined ? [] : [t('debrief:mistakes.prematureUpdate', premature)]),
    ...falseClaims,
    ...(count === 0 ? [] : [t('debrief:mistakes.needlessVisits', { count })]),
    ...(hasExpired ? [t('debrief:mistakes.closedAutomatically', { minutes: WRAP_UP_MS / 60_000 })] : []),
  ];
}
