import type { ComputerNode } from '#domain';
import {
  buildClusterLog,
  getEventProviderName,
  getGenerationRules,
  listClusterNodes,
  listWindowsEvents,
  type WindowsEvent,
  windowsLogNames,
  withLocalTimestamps,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { CLUSTER_FOLDER } from '../../files/cluster-database.ts';
import { resolveTypedPath } from '../../files/paths.ts';
import type { CmdletCall, CmdletSpec } from '../cmdlet-spec.ts';
import { rememberEventMessages } from '../event-wording.ts';
import { attempt, createError, createFatalError, notSimulated, ScriptError } from '../messages.ts';
import { writeFile } from '../programs.ts';
import { emit } from '../runtime/context.ts';
import type { Task } from '../runtime/runtime.ts';
import {
  clusterParameter,
  computerParameter,
  connectToComputer,
  readComputers,
  suggestNames,
} from '../targets.ts';
import { convertTo, toInteger, toNumber, toText } from '../values/convert.ts';
import { toDate } from '../values/dates.ts';
import { findByName } from '../values/names.ts';
import { compare } from '../values/operators.ts';
import { isLike } from '../values/patterns.ts';
import { createObject, isKind, type PsObject, toList, type Value } from '../values/values.ts';

const levels = {
  critical: [1, 'Critical'],
  error: [2, 'Error'],
  warning: [3, 'Warning'],
  information: [4, 'Information'],
  successAudit: [0, 'Information'],
} as const;
/** The events whose messages are in the `powershell` namespace. */
const currentEventIds = ['1137', '1561', '1564', '1672'] as const;
/** Scripts find the Cluster service's state changes (event 7036) by their text, so it follows Windows. */
const serviceStates: Partial<Record<WindowsEvent['type'], 'running' | 'stopped'>> = {
  'cluster.formed': 'running',
  'node.joined': 'running',
  'service.stopped': 'stopped',
};

/** Returns an event's message as a current version of Windows words it. */
export function getEventMessage(event: WindowsEvent, reader: CmdletCall['reader']): string {
  const { eventId, status } = event;
  const textKey =
    eventId === 7036 ? serviceStates[event.type] : currentEventIds.find((id) => Number(id) === eventId);
  const params = Object.fromEntries(
    Object.entries({ ...event.params, status }).map(([key, value]) => [key, String(value)]),
  );
  return textKey ? reader.text(`powershell:event.${textKey}`, params) : (reader.eventMessage?.(event) ?? '');
}

function toEventObject({ world, reader }: CmdletCall, node: ComputerNode, event: WindowsEvent): PsObject {
  const { eventId, log } = event;
  const [Level, LevelDisplayName] = levels[event.level];
  const Message = getEventMessage(event, reader);
  const ProviderName = getEventProviderName(event);
  const shown = { TimeCreated: toDate(world, event.at), Id: eventId, LevelDisplayName, Message };
  return createObject(
    'EventLogRecord',
    { ...shown, Level, ProviderName, LogName: log, MachineName: node.name },
    { view: Object.keys(shown) },
  );
}

type EventTest = (actual: Value, wanted: Value) => boolean;
const matchesName: EventTest = (actual, wanted) => isLike(toText(actual), toText(wanted));
const equals: EventTest = (actual, wanted) => actual === toNumber(wanted);

/** The keys of `-FilterHashtable`, with the property that each one tests. */
const eventFilters: Readonly<Record<string, readonly [property: string, test: EventTest]>> = {
  LogName: ['LogName', matchesName],
  ProviderName: ['ProviderName', matchesName],
  Id: ['Id', equals],
  Level: ['Level', equals],
  StartTime: ['TimeCreated', (actual, wanted) => compare(actual, convertTo('datetime', wanted)) >= 0],
  EndTime: ['TimeCreated', (actual, wanted) => compare(actual, convertTo('datetime', wanted)) <= 0],
};

type Criterion = readonly [key: unknown, wanted: Value];

/** Lists the queries. An event must meet all the criteria of at least one. */
function listQueries({ values: { FilterHashtable, LogName, ProviderName } }: CmdletCall) {
  const isPositional = FilterHashtable === undefined && isKind(toList(LogName ?? null)[0] ?? null, 'hash');
  const given = Object.entries({ LogName: isPositional ? undefined : LogName, ProviderName }).flatMap(
    ([key, value]): Criterion[] => (value === undefined ? [] : [[key, value]]),
  );
  const tables = toList((isPositional ? LogName : FilterHashtable) ?? null).map((one) =>
    convertTo('hashtable', one),
  );
  const queries = tables.map((table) => [...(isKind(table, 'hash') ? table.list() : []), ...given]);
  return (queries.length > 0 ? queries : [given]).map(compileCriteria);
}

function compileCriteria(criteria: readonly Criterion[]) {
  return criteria.map(([key, wanted]) => {
    const [property, test] = findByName(eventFilters, String(key)) ?? [];
    if (property === undefined || test === undefined) throw notSimulated(`-FilterHashtable @{${key}}`);
    const unknown = toList(wanted).find(
      (name) => property === 'LogName' && !windowsLogNames.some((log) => matchesName(log, name)),
    );
    if (unknown !== undefined)
      throw createFatalError('invalidChoice', {
        name: property,
        text: toText(unknown),
        names: windowsLogNames.join(', '),
      });
    return (event: PsObject) => toList(wanted).some((one) => test(event.get(property) ?? null, one));
  });
}

function readEvents(call: CmdletCall, node: ComputerNode): readonly PsObject[] {
  const queries = listQueries(call);
  const all = withLocalTimestamps(call.world, node.name, listWindowsEvents(call.world, node.name));
  call.context.runtime.spend(20 * all.length);
  const events = all
    .map((event) => toEventObject(call, node, event))
    .filter((event) => queries.some((tests) => tests.every((test) => test(event))));
  if (events.length === 0) throw createError('noEvents');
  rememberEventMessages(
    call.context.runtime,
    events.map((event) => toText(event.get('Message') ?? null)),
  );
  return (call.args.Oldest ? events : events.toReversed()).slice(
    0,
    toInteger(call.values.MaxEvents ?? events.length, 1),
  );
}

/** Each node's log is always up to date in its Reports folder, so only `-Destination` writes files. */
function* getClusterLog(call: CmdletCall): Task {
  const { world, args, values, reader, context } = call;
  const { calendarYear, clusterLog } = getGenerationRules(world);
  const since =
    values.TimeSpan === undefined ? Number.NEGATIVE_INFINITY : world.now - minutes(toNumber(values.TimeSpan));
  for (const name of args.Node ?? listClusterNodes(world).map((node) => node.name)) {
    const node = attempt(() => connectToComputer(call, name));
    if (node instanceof ScriptError) {
      yield* call.fail(node);
      continue;
    }
    const [folder] = args.Destination ?? [];
    const path =
      folder === undefined
        ? `\\\\${node.name}\\C$${CLUSTER_FOLDER.slice(2)}\\${clusterLog.path}`
        : resolveTypedPath(call.at, `${folder}\\${node.name}_cluster.log`);
    const recent = buildClusterLog(world, node.name).lines.filter(({ at }) => at >= since);
    const lines = withLocalTimestamps(world, node.name, recent).map((line) =>
      reader.logLine(line, calendarYear),
    );
    if (folder !== undefined) yield* writeFile(context, path, lines, false);
    yield* emit(
      context,
      createObject('FileInfo', { Name: path.split('\\').at(-1) ?? '', FullName: path }, { text: path }),
    );
  }
}

export const logCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-WinEvent',
    parameters: [
      // The first position also accepts a filter hashtable.
      { name: 'LogName', type: 'any', isPositional: true, suggest: () => windowsLogNames },
      { name: 'ProviderName', type: 'list' },
      { name: 'FilterHashtable', type: 'any' },
      { name: 'MaxEvents', type: 'number' },
      { name: 'Oldest', type: 'switch' },
      { ...computerParameter, type: 'string' },
    ],
    omittedParameters: [
      'FilterXPath',
      'FilterXml',
      'ListLog',
      'ListProvider',
      'Path',
      'PSPath',
      'Credential',
      'Force',
    ],
    worksWithoutCluster: true,
    examples: [
      'Get-WinEvent System -MaxEvents 20',
      "Get-WinEvent -FilterHashtable @{ LogName = 'System'; Level = 1, 2, 3; StartTime = (Get-Date).AddHours(-2) }",
    ],
    read: (call) => readComputers(call, (node) => readEvents(call, node)),
  },
  {
    name: 'Get-ClusterLog',
    parameters: [
      { name: 'Node', type: 'list', isPositional: true, suggest: suggestNames('ClusterNode') },
      { name: 'Destination', type: 'string' },
      { name: 'TimeSpan', type: 'number', aliases: ['Span'] },
      { name: 'UseLocalTime', type: 'switch', aliases: ['lt'] },
      clusterParameter,
    ],
    omittedParameters: ['SkipClusterState', 'scs', 'Health'],
    inputs: ['Cluster'],
    worksWithoutCluster: true,
    examples: ['Get-ClusterLog -Destination C:\\ -TimeSpan 60', 'Get-ClusterLog NODE1 | Select-String ERR'],
    run: (call) =>
      call.world.cluster === null
        ? call.fail(createError('notClustered', { node: call.at.node }))
        : getClusterLog(call),
  },
];
