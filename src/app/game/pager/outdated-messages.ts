import {
  type DomainEvent,
  type DomainEventType,
  findMaintenanceWindow,
  listRepairTickets,
  listYearIncidents,
  type World,
} from '#domain';
import {
  findNetworkByName,
  findPart,
  getPartState,
  networkState,
  rows,
  toDisplayedRisks,
} from '#domain/selectors';
import { listOppositeEvents } from '#session';
import type { PagerMessage } from './pager-messages.ts';

/** The later events about the same subject that replace a message, although its problem can remain. */
const successors: Partial<Record<DomainEventType, readonly DomainEventType[]>> = {
  'group.failed': ['group.bringingOnline', 'group.failingOver', 'group.moving'],
  'group.failingOver': ['group.failed', 'group.offline'],
  'node.removed': ['cluster.formed'],
  'node.quorumLost': ['cluster.formed'],
  'node.couldNotJoinOrForm': ['cluster.formed'],
  'drain.failed': ['drain.started'],
  'risk.began': ['risk.began'],
  'breaker.tripped': ['breaker.reset'],
  'power.overloaded': ['breaker.tripped'],
  'ups.onBattery': ['ups.depleted', 'ups.overloadShutdown'],
  'ups.overloadShutdown': ['ups.powerRestored'],
  'raid.failed': ['raid.healthy', 'raid.rebuilding', 'raid.degraded'],
  'raid.rebuilding': ['raid.failed', 'raid.degraded'],
  'raid.healthy': ['raid.failed', 'raid.degraded'],
  'technician.called': ['technician.mended', 'technician.foundNothing'],
  'year.restartsStopped': ['node.joined', 'cluster.formed'],
  'year.workStarted': ['year.workEnded', 'year.workAborted', 'year.workFailed'],
  'year.firmwareAborted': ['year.changeDone'],
};

type EndTest<E = DomainEvent> = (world: World, event: E) => boolean;

const isPartOutOf =
  (state: string): EndTest =>
  (world, { subject }) => {
    const part = findPart(world, subject);
    return part === undefined || ![state, 'Absent'].includes(getPartState(world, part));
  };

const isIncidentOver: EndTest = (world, { subject }) =>
  listYearIncidents(world).some(({ id, repairedAt }) => id === subject && repairedAt !== null);

const findProposal = ({ year }: World, id: string) => year?.proposals.findLast((one) => one.id === id);
const isAnswered: EndTest = (world, { subject }) => findProposal(world, subject)?.state !== 'open';

const isWindowOver: EndTest = ({ now }, { at }) => now >= findMaintenanceWindow(at).to;

/** The tests for problems whose end no event about the same subject reports. */
const endTests: { readonly [T in DomainEventType]?: EndTest<Extract<DomainEvent, { type: T }>> } = {
  'risk.began': (world, { data }) => {
    const { riskReasons } = world.ledger;
    const open: readonly string[] = [...riskReasons, ...toDisplayedRisks(world, riskReasons)];
    return !data.reasons.split(',').some((one) => open.includes(one === 'nodeDown' ? 'path' : one));
  },
  'users.complain': ({ events }, { id, subject, data }) =>
    events.some(
      (one) =>
        one.id > id &&
        one.type === 'users.complaintEnded' &&
        one.subject === subject &&
        one.data.complaint === data.complaint,
    ),
  'part.failed': isPartOutOf('Failed'),
  'part.predictive': isPartOutOf('Predictive'),
  'volume.nearlyFull': (world, { subject }) =>
    !rows(world, 'disk').some(
      ({ id, number }) =>
        id === subject && rows(world, 'evs').some((evs) => evs.lowSpaceDisks.includes(number)),
    ),
  'job.failed': ({ events }, { id, data }) =>
    data.jobKind === 'backUpStores' &&
    (events.findLast((one) => one.type === 'job.finished' && one.data.jobKind === data.jobKind)?.id ?? id) >
      id,
  'year.outsideFailure': isIncidentOver,
  'year.vendorService': isIncidentOver,
  'year.ticketOpened': (world, { subject }) => !listRepairTickets(world).some(({ id }) => id === subject),
  'year.proposed': isAnswered,
  'year.requestRevised': isAnswered,
  'year.workFailed': (world, { subject }) => findProposal(world, subject)?.request?.progress !== 'failed',
  'year.lastWindow': isWindowOver,
  'year.finaleAhead': isWindowOver,
};

/** Only a network's status messages are about these events. */
const getNetwork = ({ event: { type, data } }: PagerMessage): string | undefined =>
  type === 'network.down' || type === 'interface.up' || type === 'network.communicationRegained'
    ? data.network
    : undefined;

function isNetworkUp(world: World, name: string): boolean {
  const network = findNetworkByName(world, name);
  return network !== undefined && networkState(world, network.id) === 'Up';
}

const getLastEvent = ({ event, repeats }: PagerMessage): DomainEvent => repeats?.lastEvent ?? event;

/** Returns the messages whose statement no longer holds (S2). */
export function findOutdatedMessages(
  messages: readonly PagerMessage[],
  world: World,
): ReadonlySet<PagerMessage> {
  const first = Math.min(...messages.map(({ event }) => event.id));
  const since = world.events.slice(world.events.findLastIndex(({ id }) => id <= first) + 1);
  const latestIds = new Map(since.map(({ type, subject, id }) => [`${type} ${subject}`, id]));
  const isOutdated = (message: PagerMessage) => {
    const event = getLastEvent(message);
    const { type, subject, id } = event;
    const network = getNetwork(message);
    // A node that rejoins logs nothing about its interfaces, so no later message may say that the network is back.
    if (event.type === 'network.down' && isNetworkUp(world, event.data.network)) return true;
    if (network !== undefined)
      return messages.some((other) => getNetwork(other) === network && getLastEvent(other).id > id);
    return (
      [...listOppositeEvents(type), ...(successors[type] ?? [])].some(
        (other) => (latestIds.get(`${other} ${subject}`) ?? id) > id,
      ) || (endTests[type] as EndTest | undefined)?.(world, event) === true
    );
  };
  return new Set(messages.filter(isOutdated));
}
