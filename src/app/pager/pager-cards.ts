import { jobWords, type PagerCard, type PagerTone, pagerCard } from '#content';
import type { DomainEvent, JobId, Monitoring, World } from '#domain';
import { runEvents } from '#domain/selectors';
import type { Translate } from '#i18n';
import type { SimTime } from '#kernel';
import { type CallName, calling } from './calls.ts';
import { type NetworkNews, networkNews } from './network-news.ts';
import { reported, type Tickets, ticketOf } from './tickets.ts';

/** One message of the pager: symptoms and people's words, never the cause. */
export interface PagerMessage {
  /** Stays the same while the message is shown. */
  readonly id: string;
  readonly at: SimTime;
  readonly tone: PagerTone;
  readonly title: string;
  readonly body: string;
  /** People tell of an outage of theirs. */
  readonly isOutage: boolean;
}

/** Who is heard besides the cluster and its users. */
export interface Voices {
  readonly tickets?: Tickets | undefined;
  readonly hasManager?: boolean;
  /** Only full monitoring rings when a spare is missing; absent: it is full. */
  readonly monitoring?: Monitoring | undefined;
}

/** What the pager reads: what happened until now, and the work that some of it is about. */
export type PagedWorld = Pick<World, 'events' | 'now'> & {
  readonly entities: Pick<World['entities'], 'job'>;
};

/** All messages up to now, oldest first. A pure function, so that the slider of the debrief could show the pager too. */
export function pagerMessages(
  world: PagedWorld,
  translate: Translate,
  voices?: Voices,
): readonly PagerMessage[] {
  return createPager(translate, voices)(world);
}

/** The newest first; but as long as people are without mail nothing stands above what they say. */
export function inSight(messages: readonly PagerMessage[], usersWait: boolean): readonly PagerMessage[] {
  const newest = messages.toReversed();
  const people = usersWait ? newest.find(({ isOutage }) => isOutage) : undefined;
  return people === undefined ? newest : [people, ...newest.filter((message) => message !== people)];
}

/** A pager of one language. It puts each message into words once, and gives the same list until something else rings. */
export function createPager(
  translate: Translate,
  voices: Voices = {},
): (world: PagedWorld) => readonly PagerMessage[] {
  const written = new Map<string, Written>();
  let shown: readonly PagerMessage[] = [];
  const inWords = (ring: Ring, world: PagedWorld): PagerMessage | null => {
    const id = ring.turn === '' ? String(ring.event.id) : `${ring.event.id}.${ring.turn}`;
    const known = written.get(id);
    // Another run has other events under the same numbers.
    if (known?.event === ring.event) return known.message;
    const card =
      ring.turn === 'ticket'
        ? ticketOf(ring.event, voices.tickets ?? {})
        : cardOf(ring, ring.turn, world, translate);
    const isOutage = ring.event.type === 'users.lost';
    const message = card === null ? null : { id, at: ring.at, ...card, isOutage };
    written.set(id, { event: ring.event, message });
    return message;
  };
  return (world) => {
    const found = ringsOf(runEvents(world.events), world.now, voices)
      .map((ring) => inWords(ring, world))
      .filter((message) => message !== null)
      .toSorted((a, b) => a.at - b.at || orderOf(a) - orderOf(b))
      .filter((message, index, all) => !saysTheSame(message, all[index - 1]));
    const isSame = found.length === shown.length && found.every((message, at) => message === shown[at]);
    if (!isSame) shown = found;
    return shown;
  };
}

/** The cluster may give up on a group several times in one instant; people read it once. */
const saysTheSame = (one: PagerMessage, other: PagerMessage | undefined): boolean =>
  one.at === other?.at && one.title === other.title && one.body === other.body;

/** Something that may ring, not yet in words. `turn` tells several rings of one event apart; it is part of the message's id. */
interface Ring {
  readonly event: DomainEvent;
  readonly at: SimTime;
  readonly turn: '' | NetworkNews['turn'] | CallName | 'ticket';
  /** What the words of a turn name. */
  readonly params?: Readonly<Record<string, string | number>>;
}

interface Written {
  readonly event: DomainEvent;
  readonly message: PagerMessage | null;
}

function ringsOf(
  events: readonly DomainEvent[],
  now: SimTime,
  { hasManager = false, monitoring = 'full' }: Voices,
): readonly Ring[] {
  const turns = networkNews(events).map(
    ({ event, network, turn }): Ring => ({ event, at: event.at, turn, params: { network } }),
  );
  // Told by the turns of the network: each member logs its silence, and more than once.
  const others = events
    .filter(({ type }) => type !== 'network.down')
    .filter(({ type }) => monitoring === 'full' || !type.startsWith('risk.'));
  return [
    ...calling(events, now, hasManager),
    ...reported(events, now).map((ring): Ring => ({ ...ring, turn: 'ticket' })),
    ...turns,
    ...others.map((event): Ring => ({ event, at: event.at, turn: '' })),
  ];
}

function cardOf(
  { event, params = {} }: Ring,
  turn: Exclude<Ring['turn'], 'ticket'>,
  world: PagedWorld,
  translate: Translate,
): PagerCard | null {
  if (turn === '' || turn === 'silent') return pagerCard(event, translate, knownOf(event, world, translate));
  const isHeard = turn === 'heard';
  const key = isHeard ? ('room:pager.networkHeard' as const) : (`room:pager.call.${turn}` as const);
  return {
    tone: isHeard ? 'good' : event.type === 'users.lost' ? 'alarm' : 'info',
    title: translate(`${key}.title`, params),
    body: translate(`${key}.body`, params),
  };
}

/** Better words than the event has: which work on which disk it was. */
function knownOf(event: DomainEvent, { entities }: PagedWorld, translate: Translate) {
  if (event.type !== 'job.finished' && event.type !== 'job.failed') return {};
  const job = entities.job[event.data.job as JobId];
  return job === undefined ? {} : { jobKind: jobWords(job, translate) };
}

/** At one instant the order is that of the events. */
function orderOf({ id }: PagerMessage): number {
  return Number.parseInt(id, 10);
}
