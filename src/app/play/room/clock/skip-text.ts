import { formatJobName } from '#content';
import type { World } from '#domain';
import { computerState, type Work, type WorkKind } from '#domain/selectors';
import { formatDuration, t, translate } from '#i18n';
import { hours, minutes } from '#kernel';
import type { SkipPlan } from '#session';

/** The work whose end the panel of running jobs also shows. */
const TIMED_WORK: readonly WorkKind[] = ['job', 'maintenance', 'visit', 'delivery', 'rebuild'];

/** Formats a span in its largest whole unit, rounded up to a minute. */
export function formatSpan(spanMs: number): string {
  if (spanMs % hours(24) === 0) return t('room:clock.days', { count: spanMs / hours(24) });
  if (spanMs % hours(1) === 0) return t('room:clock.hours', { count: spanMs / hours(1) });
  const count = Math.ceil(spanMs / minutes(1));
  return count < 60 ? t('room:clock.minutes', { count }) : formatDuration(minutes(count));
}

function describeWorkSkip(world: World, work: Work): string {
  const name = work.job === undefined ? work.name : formatJobName(work.job, translate);
  const node = Object.values(world.entities.node).find(({ id }) => id === work.id);
  // A member's restart ends only when it has joined the cluster again.
  const isRejoining =
    node?.clusterMember === true && (work.kind === 'restart' || computerState(world, node.id) === 'starting');
  const text = t(`room:clock.until.${isRejoining ? 'join' : work.kind}`, { name });
  return TIMED_WORK.includes(work.kind) ? `${text} · ${formatSpan(work.endsAt - world.now)}` : text;
}

/** Returns the label of a skip, which names its destination. */
export function describeSkip(world: World, { destination }: SkipPlan): string {
  if (destination.kind === 'work') return describeWorkSkip(world, destination.work);
  return 'spanMs' in destination
    ? t(`room:clock.to.${destination.kind}`, { span: formatSpan(destination.spanMs) })
    : t(`room:clock.to.${destination.kind}`);
}
