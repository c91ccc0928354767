import type { World } from '#domain';
import { countAllAffectedUsers, type Work, type WorkKind } from '#domain/selectors';
import { type Resources, t } from '#i18n';
import { isAutomaticRecovery } from '#session';
import type { Game } from '../../game/game.ts';
import { formatSpan } from '../../game/span-text.ts';

type WaitKind = keyof Resources['coach']['wait'];

/** The jobs that the coach explains individually. */
const explainedJobs = [
  'formatVolume',
  'createCluster',
  'addNode',
  'installExchange',
  'validateCluster',
] as const;

const waitKinds: Readonly<Record<WorkKind, WaitKind>> = {
  job: 'job',
  maintenance: 'job',
  colleague: 'colleague',
  visit: 'visit',
  delivery: 'delivery',
  rebuild: 'rebuild',
  installation: 'installation',
  shutdown: 'shuttingDown',
  restart: 'starting',
  startup: 'starting',
  join: 'joining',
  online: 'group',
  offline: 'group',
  settling: 'settling',
};

function getWaitKind(world: World, work: Work | undefined, until: number | null): WaitKind {
  // Only a failover or a move is worth watching. Other work during an outage is an ordinary wait.
  const isMoving = Object.values(world.ledger.open).some(({ moving }) => moving);
  const hasOutage = countAllAffectedUsers(world) > 0;
  if (hasOutage && (isAutomaticRecovery(world) || isMoving)) return 'outage';
  if (work === undefined) return until === null && !hasOutage ? 'fault' : 'settling';
  return explainedJobs.find((kind) => kind === work.job?.jobKind) ?? waitKinds[work.kind];
}

/**
 * Says what a wait is for, which is the work that the skip control names. `until` is its expected end, or null if
 * it lasts until a fault occurs.
 */
export function describeWait({ session, pacer }: Pick<Game, 'session' | 'pacer'>, until: number | null) {
  const { destination } = pacer.planSkip();
  const work = destination.kind === 'work' ? destination.work : undefined;
  const kind = getWaitKind(session.frame().world, work, until);
  const name = work?.name ?? '';
  return { kind, goal: t(`coach:wait.${kind}.goal`, { name }), why: t(`coach:wait.${kind}.why`, { name }) };
}

/** Offers to skip a wait whose end the skip control does not know, and would therefore pass. */
export function findSkipOffer({ session, pacer, isLed, can }: Game, until: number | null) {
  const { kind } = pacer.planSkip().destination;
  const isKnown = kind === 'work' || kind === 'recovery' || kind === 'outsideFailure';
  if (until === null || isKnown || isLed.get() || !can.controls) return null;
  const getSpan = () => Math.max(1, until - session.frame().world.now);
  return {
    label: t('room:clock.to.span', { span: formatSpan(getSpan()) }),
    perform: () => pacer.setPace('nextEvent', getSpan()),
  };
}
