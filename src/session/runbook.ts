// Turns a run into steps that someone can repeat on a real cluster.
import {
  type Cause,
  type Command,
  type DomainEvent,
  listAddedWeaknesses,
  type Weakness,
  type World,
} from '#domain';
import {
  CUMULATIVE_UPDATE_ID,
  faultIdStartedBy,
  getLossWeightedUserCount,
  getUpdateStatus,
  isIncidentCommand,
  listServices,
  lostUserMs,
  mergeRanges,
  rows,
  STORAGE_ACCOUNT_NAME,
} from '#domain/selectors';
import { groupBy, hours } from '#kernel';
import { listAcceptedEntries } from './counterfactual/replay-without.ts';
import type { CommandPlace } from './guides/guide.ts';
import { getUsualPlace } from './guides/guides.ts';
import { findCheckLines } from './guides/lines/check-lines.ts';
import { type CommandLines, findCommandLines } from './guides/lines/command-lines.ts';
import { findCommandDevice } from './guides/targets.ts';
import { isAtRest } from './help/rest.ts';
import { getWorldAtLogStart } from './initial-world.ts';
import { worldToScriptTarget } from './play-script.ts';
import { type ScriptTarget, simulateUntil } from './script-runner.ts';
import type { Session } from './session-types.ts';
import { replayFromCheckpoint } from './timeline.ts';

/** The downtime of one service that a step or an event caused. `users` is the peak. */
export interface Interruption {
  readonly service: string;
  readonly users: number;
  readonly durationMs: number;
  readonly userMs: number;
  readonly isOngoing: boolean;
}

interface Effects {
  readonly at: number;
  /** The last thing that happened to each object because of it. */
  readonly results: readonly DomainEvent[];
  readonly interruptions: readonly Interruption[];
}

export interface RunbookStep extends Effects {
  readonly kind: 'step';
  readonly number: number;
  /** Its passwords and keys are replaced with placeholders. */
  readonly command: Command;
  readonly lines: CommandLines | null;
  /** The read-only lines that show its results. */
  readonly checkLines: CommandLines | null;
  /** The nodes that rejoin the cluster because of it, and are still paused (N-9). */
  readonly pausedNodes: readonly string[];
  /** The nodes on which the cumulative update takes effect, because it restarts them (WS-56). */
  readonly updatedNodes: readonly string[];
  /** Where it is done if it has no lines, and on which server or device, if that matters. */
  readonly place: 'console' | 'rack' | 'device' | 'request';
  readonly server: string;
}

export type RunbookEntry =
  | RunbookStep
  | (Effects & { readonly kind: 'event'; readonly event: DomainEvent })
  /** The outage with which the run began. */
  | (Effects & { readonly kind: 'existing' });

export interface Runbook {
  readonly entries: readonly RunbookEntry[];
  readonly startsAt: number;
  readonly events: readonly DomainEvent[];
  /** The sum of the entries' interruptions. */
  readonly lostUserMs: number;
  /** What the steps have left weaker than it was. */
  readonly weaknesses: readonly Weakness[];
  readonly placeholders: readonly string[];
  /** Whether the run began before an upgrade of the rules, so that its earlier steps cannot be replayed. */
  readonly isPartial: boolean;
  /** Whether the last step had not finished, and was simulated to its end. */
  readonly wasInProgress: boolean;
}

const secrets: Readonly<Record<string, string>> = {
  password: 'PASSWORD',
  oldPassword: 'OLD-PASSWORD',
  newPassword: 'NEW-PASSWORD',
  accessKey: 'ACCESS-KEY',
};

/** The values in a line that exist only in the game. */
const madeUpValues = [CUMULATIVE_UPDATE_ID, STORAGE_ACCOUNT_NAME];

/** The places that are no console. Null means that its commands belong to the game. */
const places: { readonly [Place in CommandPlace]?: RunbookStep['place'] | null } = {
  rack: 'rack',
  sparesCart: 'rack',
  partsShelf: 'rack',
  deviceSettings: 'device',
  callMenu: 'request',
  faultList: null,
  objectiveBar: null,
  pager: null,
  workbench: null,
  yearPlan: null,
};

const MAX_RESULTS = 5;
/** The events that report a transition, the game's bookkeeping, or what the interruptions already say. */
const NO_RESULT =
  /^(objective|level|incident|risk|outage|mail|command|fault)\.|^group\.(moving|failingOver|failingBack|takingOffline|bringingOnline)$|\.starting$/;
/** The longest that a step in progress is followed. */
const MAX_FINISH_MS = hours(12);

const withPlaceholders = (command: Command): Command =>
  JSON.parse(JSON.stringify(command, (key, value) => (Object.hasOwn(secrets, key) ? secrets[key] : value)));

function getPlace(command: Command): RunbookStep['place'] | null {
  const place = getUsualPlace(command);
  if (place === null || isIncidentCommand(command.type)) return null;
  return place in places ? (places[place] ?? null) : 'console';
}

const toKey = (cause: Cause): string =>
  cause.kind === 'command' ? `${cause.seq}` : cause.kind === 'fault' ? cause.fault : '';

interface Happening {
  /** Identifies it as a cause. */
  readonly key: string;
  readonly entry: RunbookEntry;
  /** The state just before a step. */
  readonly before?: World;
}

/** Lists the accepted steps and the faults in the order in which they happened. */
function listHappenings(session: Session, events: readonly DomainEvent[]) {
  const accepted = listAcceptedEntries(session);
  const log = session.log();
  let checkpoint = { world: getWorldAtLogStart(session), logLength: 0 };
  let number = 0;
  return events.flatMap((event): readonly Happening[] => {
    const effects = { at: event.at, results: [], interruptions: [] };
    const fault = faultIdStartedBy(event);
    const isRepair =
      event.type === 'fault.healed' &&
      accepted.some(({ seq, command }) => command.type === 'healFault' && toKey(event.cause) === `${seq}`);
    if (fault !== null || isRepair)
      return [{ key: fault ?? toKey(event.cause), entry: { kind: 'event', event, ...effects } }];
    const own =
      event.type === 'command.accepted' ? accepted.find(({ seq }) => seq === event.data.seq) : undefined;
    const place = own && getPlace(own.command);
    if (!own || !place) return [];
    const logLength = log.indexOf(own);
    checkpoint = { world: replayFromCheckpoint(checkpoint, log.slice(0, logLength), own.at), logLength };
    const command = withPlaceholders(own.command);
    const lines = findCommandLines(checkpoint.world, command);
    const server = findCommandDevice(checkpoint.world, command)?.name ?? '';
    return [
      {
        key: `${own.seq}`,
        entry: {
          kind: 'step',
          number: ++number,
          command,
          lines,
          checkLines: null,
          pausedNodes: [],
          updatedNodes: [],
          place,
          server,
          ...effects,
        },
        before: checkpoint.world,
      },
    ];
  });
}

type Interval = World['ledger']['entries'][number];

/** Lists the intervals of downtime since the start, including the ongoing ones. */
function listIntervals(start: World, world: World): readonly Interval[] {
  const open = Object.entries(world.ledger.open).map(([evs, outage]) => ({
    ...outage,
    evs: evs as Interval['evs'],
    to: world.now,
    isOpen: true,
  }));
  return [...world.ledger.entries, ...open].filter(
    (one) => getLossWeightedUserCount(one) > 0 && one.from >= start.now,
  );
}

/** Whether an interval is part of an outage that has lasted since the start. */
function isSinceStart(start: World, intervals: readonly Interval[], { evs, from }: Interval): boolean {
  const [first] = mergeRanges(intervals.filter((one) => one.evs === evs).map((one) => [one.from, one.to]));
  return evs in start.ledger.open && first?.[0] === start.now && from <= first[1];
}

function sumInterruptions(world: World, own: readonly Interval[]): readonly Interruption[] {
  return [...new Set(own.map(({ evs }) => evs))].map((id) => {
    const intervals = own.filter(({ evs }) => evs === id);
    return {
      service: listServices(world).find((service) => service.id === id)?.name ?? id.replace(/^\w+:/, ''),
      users: Math.max(...intervals.map(({ users }) => users)),
      durationMs: intervals.reduce((sum, { from, to }) => sum + to - from, 0),
      userMs: intervals.reduce((sum, one) => sum + getLossWeightedUserCount(one) * (one.to - one.from), 0),
      isOngoing: intervals.some((one) => 'isOpen' in one),
    };
  });
}

/** Selects the last event of each object. The link lights of a server that stops must not crowd out its state. */
function selectResults(events: readonly DomainEvent[]): readonly DomainEvent[] {
  const last = events.filter(
    (event) => event === events.findLast(({ subject }) => subject === event.subject),
  );
  const others = last.filter(({ type }) => !type.startsWith('link.'));
  return (last.length > MAX_RESULTS && others.length > 0 ? others : last).slice(-MAX_RESULTS);
}

/** Finds what to expect of the nodes that a step has started. `caused` are the events that it led to. */
function listNodeResults(before: World, after: World, caused: readonly DomainEvent[]) {
  const listNodes = (type: DomainEvent['type']) =>
    rows(after, 'node').filter(({ id }) => caused.some((one) => one.type === type && one.subject === id));
  const isUpdated = (name: string) =>
    getUpdateStatus(before, name) !== 'installed' && getUpdateStatus(after, name) !== 'missing';
  return {
    pausedNodes: listNodes('node.joined').flatMap(({ name, paused }) => (paused ? name : [])),
    updatedNodes: listNodes('computer.started')
      .map(({ name }) => name)
      .filter(isUpdated),
  };
}

/** Advances until the last step has finished. */
export function finishWork(target: ScriptTarget): World {
  simulateUntil(target, target.world().now + MAX_FINISH_MS, () => isAtRest(target.world(), 'work'));
  return target.world();
}

/** Lists a run's accepted steps and its faults, each with its result and its share of the downtime. */
export function createRunbook(session: Session): Runbook {
  const start = getWorldAtLogStart(session);
  const present = session.frame().world;
  const world = finishWork(worldToScriptTarget(present));
  const events = world.events.slice(start.events.length);
  const happenings = listHappenings(session, events);
  const happeningsByKey = groupBy(happenings, ({ key }) => key);
  const findCause = (cause: Cause, at: number) =>
    happeningsByKey.get(toKey(cause))?.findLast(({ entry }) => entry.at <= at);
  const intervals = listIntervals(start, world);
  const existing = intervals.filter(
    (one) => findCause(one.cause, one.from) === undefined && isSinceStart(start, intervals, one),
  );
  const added = intervals.filter((one) => !existing.includes(one));
  // Anything else that has no listed cause belongs to the latest entry before it.
  const findOwner = (cause: Cause, at: number) =>
    findCause(cause, at) ?? happenings.findLast(({ entry }) => entry.at <= at) ?? happenings[0];
  const eventsByOwner = groupBy(
    events.filter(({ severity, type }) => severity !== 'debug' && !NO_RESULT.test(type)),
    ({ cause, at }) => findOwner(cause, at),
  );
  const addedByOwner = groupBy(added, ({ cause, from }) => findOwner(cause, from));
  const entries = happenings.map((happening, index): RunbookEntry => {
    const caused = (eventsByOwner.get(happening) ?? []).filter(({ cause }) => toKey(cause) === happening.key);
    const results = selectResults(caused);
    const interruptions = sumInterruptions(world, addedByOwner.get(happening) ?? []);
    const entry = { ...happening.entry, results, interruptions };
    if (entry.kind !== 'step') return entry;
    const after = happenings.slice(index + 1).find(({ before }) => before)?.before ?? world;
    const nodes = listNodeResults(happening.before ?? start, after, caused);
    return {
      ...entry,
      ...nodes,
      checkLines: findCheckLines(after, entry.command, results, nodes.updatedNodes),
    };
  });
  const typed = entries
    .flatMap((entry) => (entry.kind === 'step' ? [entry.lines, entry.checkLines] : []))
    .flatMap((one) => one?.lines ?? [])
    .join('\n');
  const outage: RunbookEntry = {
    kind: 'existing',
    at: start.now,
    results: [],
    interruptions: sumInterruptions(world, existing),
  };
  return {
    entries: existing.length > 0 ? [outage, ...entries] : entries,
    startsAt: start.now,
    events: world.events,
    lostUserMs: lostUserMs(world) - lostUserMs(start),
    weaknesses: listAddedWeaknesses(start, world),
    placeholders: [...Object.values(secrets), ...madeUpValues].filter((name) =>
      new RegExp(`(?<!-)${name}`).test(typed),
    ),
    isPartial: session.base !== null,
    wasInProgress: world.now > present.now,
  };
}
