import { formatJobName } from '#content';
import type { World } from '#domain';
import { computerState, findGroupByName, type Work, type WorkKind } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { SkipPlan } from '#session';
import { formatSpan } from '../../../game/span-text.ts';

/** The work whose end the panel of running jobs also shows. */
const TIMED_WORK: readonly WorkKind[] = ['job', 'maintenance', 'visit', 'delivery', 'rebuild'];

/** The label names a group only if the trainee has started or stopped it, and never a resource (T6). */
function getOutcome(world: World, { kind, name, isOwn }: Work): WorkKind | 'stable' {
  if (kind !== 'online' && kind !== 'offline') return kind;
  if (!isOwn) return 'stable';
  return findGroupByName(world, name) === undefined ? 'settling' : kind;
}

function describeWorkSkip(world: World, work: Work): string {
  const name = work.job === undefined ? work.name : formatJobName(work.job, translate);
  const node = Object.values(world.entities.node).find(({ id }) => id === work.id);
  // A member's restart ends only when it has joined the cluster again.
  const isRejoining =
    node?.clusterMember === true && (work.kind === 'restart' || computerState(world, node.id) === 'starting');
  const text = t(`room:clock.until.${isRejoining ? 'join' : getOutcome(world, work)}`, { name });
  return TIMED_WORK.includes(work.kind) ? `${text} · ${formatSpan(work.endsAt - world.now)}` : text;
}

/** Returns the label of a skip, which names its destination. */
export function describeSkip(world: World, { destination }: SkipPlan): string {
  if (destination.kind === 'work') return describeWorkSkip(world, destination.work);
  return 'spanMs' in destination
    ? t(`room:clock.to.${destination.kind}`, { span: formatSpan(destination.spanMs) })
    : t(`room:clock.to.${destination.kind}`);
}
