import { isClueVisible } from '#authoring';
import type { Clue, FaultKind, StateClue, World } from '#domain';
import {
  findDnsRecord,
  findPart,
  findResourceByName,
  listClusterNodes,
  listWindowsEvents,
  rows,
} from '#domain/selectors';
import type { CompiledLevel } from '#levels';

/** The maximum number of clues that a level can declare for a cause. */
const MAX_CLUES = 5;
const MAX_STATE_CLUES = 2;

/** An injected fault, and the worlds that show what it changed. */
export interface FaultHistory {
  /** The ID under which the fault appears as the cause of events. */
  readonly id: string;
  readonly fault: FaultKind;
  readonly hit: string;
  /** The world just before the injection. */
  readonly before: World;
  /** The world in which the lab starts. */
  readonly start: World;
}

/** Finds the evidence of a fault that a trainee can see when the lab starts. */
export function findFaultClues(level: Pick<CompiledLevel, 'tools'>, history: FaultHistory): readonly Clue[] {
  const isVisible = (world: World, clue: StateClue) => isClueVisible(level, world, { ...clue, cause: '' });
  const states = listStateClues(history).filter(
    (clue) => isVisible(history.start, clue) && !isVisible(history.before, clue),
  );
  return [...states.slice(0, MAX_STATE_CLUES), ...listEventClues(level, history)].slice(0, MAX_CLUES);
}

/** Lists the states that the fault might have caused, most specific first. */
function listStateClues({ fault, hit, start }: FaultHistory): readonly StateClue[] {
  const named = [
    'emptyPort',
    'linkLight',
    'systemDisk',
    'screen',
    'powerLight',
    'store',
    'sslRequired',
  ] as const;
  const nlb = start.nlb?.name ?? '';
  const commands = listClusterNodes(start).flatMap(({ name: computer }): readonly StateClue[] => {
    if (fault === 'webHang') return [{ kind: 'command', computer, line: `telnet ${hit} 80`, input: 'GET /' }];
    if (fault === 'gateway') return [{ kind: 'command', computer, line: `ping ${start.directory.gateway}` }];
    if (fault === 'dnsServer') return listLookupClues(start, computer);
    const name = findResourceByName(start, hit)?.parameters.networkName;
    const shows = name && findDnsRecord(start, name)?.address;
    return fault === 'staleRecord' && shows
      ? [{ kind: 'command', computer, line: `nslookup ${name}`, shows }]
      : [];
  });
  const byFault: { readonly [Kind in FaultKind]?: readonly StateClue[] } = {
    newOwaName: rows(start, 'evs').map(({ name }) => ({ kind: 'hostHeader', name })),
    multicastArp: [{ kind: 'routerArp', name: nlb }],
    switchFlooding: [{ kind: 'switchFlooding', name: nlb }],
  };
  return [
    ...(byFault[fault] ?? []),
    ...named.map((kind) => ({ kind, name: hit })),
    ...(findPart(start, hit)?.ports ?? [])
      .filter((port) => port !== hit)
      .map((name) => ({ kind: 'linkLight' as const, name })),
    { kind: 'node', name: hit, state: 'Down' },
    { kind: 'resource', name: hit, state: 'Failed' },
    ...commands.slice(0, 1),
  ];
}

/** Lists the lookups of virtual servers that return no address. */
const listLookupClues = (world: World, computer: string): readonly StateClue[] =>
  rows(world, 'evs').flatMap(({ name, group }) => {
    const lacks = rows(world, 'resource').find(
      (one) => one.group === group && one.resourceType === 'IP Address',
    )?.parameters.address;
    return lacks === undefined ? [] : [{ kind: 'command', computer, line: `nslookup ${name}`, lacks }];
  });

/**
 * Lists the warnings and errors that first appeared after the injection, unless another fault caused them, and
 * any new event that the fault logged itself.
 */
function listEventClues(
  level: Pick<CompiledLevel, 'tools'>,
  { id, before, start }: FaultHistory,
): readonly Clue[] {
  const later = new Map(start.events.slice(before.events.length).map((event) => [String(event.id), event]));
  const entries = rows(start, 'node').flatMap(({ name: computer }) =>
    listWindowsEvents(start, computer).map((entry) => ({
      ...entry,
      computer,
      origin: later.get(entry.id.slice(0, entry.id.lastIndexOf('.'))),
    })),
  );
  const known = new Set(entries.filter(({ origin }) => origin === undefined).map(({ eventId }) => eventId));
  const found = entries.filter(({ origin, eventId, level: severity, computer, at, log }) => {
    if (origin === undefined || known.has(eventId)) return false;
    const { cause } = origin;
    const isRelevant = cause.kind === 'fault' ? cause.fault === id : severity !== 'information';
    return (
      isRelevant && isClueVisible(level, start, { kind: 'event', id: eventId, computer, at, log, cause: id })
    );
  });
  const isInformation = ({ level: severity }: (typeof found)[number]) => Number(severity === 'information');
  const ids = found
    .toSorted((a, b) => isInformation(a) - isInformation(b) || a.at - b.at)
    .map((one) => one.eventId);
  return [...new Set(ids)].map((eventId) => ({ kind: 'event', id: eventId }));
}
