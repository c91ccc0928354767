import { jobWords, type PagerCard, type PagerTone, pagerCard } from '#content';
import type { DomainEvent, JobId, Monitoring, World } from '#domain';
import { runEvents } from '#domain/selectors';
import type { Translate } from '#i18n';
import type { SimTime } from '#kernel';
import { type CallName, calling } from './calls.ts';
import { type NetworkNews, networkNews } from './network-news.ts';
import { reported, type Tickets, ticketOf } from './tickets.ts';

/** A pager message. It reports a symptom or a user complaint, never the cause. */
export interface PagerMessage {
  /** Stable for as long as the message is shown. */
  readonly id: string;
  readonly at: SimTime;
  readonly tone: PagerTone;
  readonly title: string;
  readonly body: string;
  /** Whether users are reporting an outage. */
  readonly isOutage: boolean;
}

/** Message sources in addition to the cluster and its users. */
export interface Voices {
  readonly tickets?: Tickets | undefined;
  readonly hasManager?: boolean;
  /** Only `full` monitoring, the default, raises alerts about lost redundancy. */
  readonly monitoring?: Monitoring | undefined;
}

/** The part of the world that the pager reads: events, the current time and jobs. */
export type PagedWorld = Pick<World, 'events' | 'now'> & {
  readonly entities: Pick<World['entities'], 'job'>;
};

/** Returns all messages so far, oldest first. It is pure, so it also works on past states. */
export function pagerMessages(
  world: PagedWorld,
  translate: Translate,
  voices?: Voices,
): readonly PagerMessage[] {
  return createPager(translate, voices)(world);
}

/** Sorts messages newest first. During an outage, the latest user report is pinned to the top. */
export function inSight(messages: readonly PagerMessage[], usersWait: boolean): readonly PagerMessage[] {
  const newest = messages.toReversed();
  const people = usersWait ? newest.find(({ isOutage }) => isOutage) : undefined;
  return people === undefined ? newest : [people, ...newest.filter((message) => message !== people)];
}

/**
 * Creates a memoized message selector for one language. It translates each message once and returns the same
 * array until the messages change.
 */
export function createPager(
  translate: Translate,
  voices: Voices = {},
): (world: PagedWorld) => readonly PagerMessage[] {
  const written = new Map<string, Written>();
  let shown: readonly PagerMessage[] = [];
  const inWords = (ring: Ring, world: PagedWorld): PagerMessage | null => {
    const id = ring.turn === '' ? String(ring.event.id) : `${ring.event.id}.${ring.turn}`;
    const known = written.get(id);
    // Event IDs are reused between runs, so compare the event objects.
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

/** Detects duplicates, because the cluster can report the same group failure several times at once. */
const saysTheSame = (one: PagerMessage, other: PagerMessage | undefined): boolean =>
  one.at === other?.at && one.title === other.title && one.body === other.body;

/** An untranslated alert. `turn` distinguishes alerts for the same event and is part of the message ID. */
interface Ring {
  readonly event: DomainEvent;
  readonly at: SimTime;
  readonly turn: '' | NetworkNews['turn'] | CallName | 'ticket';
  /** Placeholder values for the message text. */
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
  // Every node logs `network.down`, sometimes repeatedly. The status changes above replace those events.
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

/** For a job event, returns text parameters that describe the operation and its disk. */
function knownOf(event: DomainEvent, { entities }: PagedWorld, translate: Translate) {
  if (event.type !== 'job.finished' && event.type !== 'job.failed') return {};
  const job = entities.job[event.data.job as JobId];
  return job === undefined ? {} : { jobKind: jobWords(job, translate) };
}

/** Returns the event ID, which orders messages that have the same timestamp. */
function orderOf({ id }: PagerMessage): number {
  return Number.parseInt(id, 10);
}
