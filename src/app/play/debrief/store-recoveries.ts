import type { ExchangeVirtualServer, World } from '#domain';
import type { StoreWithStorageGroup } from '#domain/selectors';
import {
  findFileProblem,
  getDismountReason,
  getMailCompleteness,
  getStoreDismountReason,
  listScoredEvss,
  storesOf,
} from '#domain/selectors';
import { ms } from '#kernel';
import type { Session } from '#session';

/** The period from the loss of a mailbox store until its users had all their mail again. */
export interface StoreRecovery {
  readonly server: string;
  readonly storageGroup: string;
  readonly store: string;
  readonly mailboxes: number;
  readonly lostAt: number;
  /** When the users could first send and receive mail again. Null if they still cannot. */
  readonly serviceAt: number | null;
  /** When the store was mounted with all its mail. Null if that has not happened. */
  readonly completeAt: number | null;
  /** The total time without access, including later dismounts such as a database swap. */
  readonly unavailableMs: number;
  /** The total time with empty mailboxes. */
  readonly emptyMs: number;
}

type StoreState = 'unavailable' | 'empty' | 'incomplete' | 'complete';

interface Progress {
  readonly recovery: StoreRecovery;
  readonly state: StoreState;
  readonly at: number;
}

/** The events that can accompany the loss or return of a store, apart from an outage of its whole server. */
const STORE_EVENTS =
  /^(?:database|store|file|logs\.missing|mail\.destroyed|exchange\.(?:logDriveFull|remounted))\b/;
/** The events of which at least one accompanies the loss of a store. */
const LOSS_EVENTS = /^(?:database\.(?!moved)|file\.|logs\.missing|mail\.destroyed|exchange\.logDriveFull)/;

function getState(world: World, evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): StoreState {
  if (getDismountReason(world, evs, placed) !== null) return 'unavailable';
  const states = { none: 'empty', partLost: 'incomplete', all: 'complete' } as const;
  return states[getMailCompleteness(placed.store, world.now)];
}

/** Starts a recovery if the store itself is out of service. Failovers and planned moves do not count. */
function begin(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  isFirst: boolean,
): Progress | undefined {
  const { group, store } = placed;
  const reason = getStoreDismountReason(world, evs, placed);
  const isPlanned = evs.backupPolicy === 'nightly' && findFileProblem(world, evs, placed) === null;
  const isLost = reason === 'damaged' || reason === 'logDriveFull' || (reason === 'dismounted' && !isPlanned);
  if (store.mailboxes === 0) return undefined;
  if (!isLost && getMailCompleteness(store, world.now) === 'all') return undefined;
  // A store can be lost before the run begins.
  const lostAt = isFirst && isLost ? (store.usage.at(-1)?.at ?? world.now) : world.now;
  const names = { server: evs.name, storageGroup: group.name, store: store.name, mailboxes: store.mailboxes };
  const recovery = { ...names, lostAt, serviceAt: null, completeAt: null, unavailableMs: 0, emptyMs: 0 };
  return { recovery, state: 'unavailable', at: lostAt };
}

function advance({ recovery, state: before, at: from }: Progress, state: StoreState, at: number): Progress {
  return {
    state,
    at,
    recovery: {
      ...recovery,
      serviceAt: recovery.serviceAt ?? (state === 'unavailable' ? null : at),
      completeAt: state === 'complete' ? at : null,
      unavailableMs: recovery.unavailableMs + (before === 'unavailable' ? at - from : 0),
      emptyMs: recovery.emptyMs + (before === 'empty' ? at - from : 0),
    },
  };
}

/** Lists the store recoveries up to `final`, oldest first. It inspects the run whenever a store may have changed. */
export function listStoreRecoveries(session: Session, final: World): readonly StoreRecovery[] {
  const canHaveRecoveries =
    listScoredEvss(final).some(({ backupPolicy }) => backupPolicy === 'none') ||
    final.events.some(({ type, severity }) => severity !== 'debug' && LOSS_EVENTS.test(type));
  if (!canHaveRecoveries) return [];
  const start = session.base?.world.now ?? 0;
  const events = final.events.filter(({ type, severity }) => severity !== 'debug' && STORE_EVENTS.test(type));
  const storeTimes = new Set([start, ...events.map(({ at }) => at), final.now]);
  const { entries, open: outages } = final.ledger;
  const outageTimes = [
    ...entries.flatMap(({ from, to }) => [from, to]),
    ...Object.values(outages).map(({ from }) => from),
  ];
  const times = [...new Set([...storeTimes, ...outageTimes])].filter((at) => at >= start);
  const finished: StoreRecovery[] = [];
  const open = new Map<string, Progress>();
  for (const at of times.toSorted((a, b) => a - b)) {
    if (open.size === 0 && !storeTimes.has(at)) continue;
    const world = at === final.now ? final : session.worldAt(ms(at));
    for (const evs of listScoredEvss(world))
      for (const placed of storesOf(evs)) {
        const key = [evs.name, placed.group.name, placed.store.name].join('/');
        const before = open.get(key) ?? begin(world, evs, placed, at === start);
        if (before === undefined) continue;
        const progress = advance(before, getState(world, evs, placed), at);
        open.set(key, progress);
        if (progress.state !== 'complete') continue;
        open.delete(key);
        finished.push(progress.recovery);
      }
  }
  const unfinished = [...open.values()].map(({ recovery }) => recovery);
  return [...finished, ...unfinished].toSorted((a, b) => a.lostAt - b.lostAt);
}
