import {
  type ComputerNode,
  type DomainEvent,
  getServiceEntry,
  missingRightsStatus,
  type ServiceRow,
  type ServiceStartType,
  serviceRows,
  type World,
} from '#domain';
import type { WindowsErrorCode } from '../errors.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  preformatted,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { findServer, listServerNames } from './remote-server.ts';
import {
  displayNameOf,
  findService,
  findServiceProcess,
  listProcesses,
  listServiceNames,
} from './services.ts';
import { asksForHelp } from './switches.ts';

interface ScCall extends ProgramCall {
  readonly node: ComputerNode;
  /** The unquoted arguments after the verb. */
  readonly args: readonly string[];
}

const verbs = new Map<string, (call: ScCall) => ProgramResponse>([
  ['query', (call) => query(call, false)],
  ['queryex', (call) => query(call, true)],
  ['qc', (call) => withService(call, (row) => outputResponse(configuration(call, row)))],
  ['config', (call) => configure(call)],
  ['start', (call) => withService(call, (row) => control(call, row, 'start'))],
  ['stop', (call) => withService(call, (row) => control(call, row, 'stop'))],
]);

const usage = (exitCode: number): ProgramResponse => outputResponse([systemLine('help.sc')], exitCode);

const errorLines = (call: string, code: WindowsErrorCode): readonly PromptOutputItem[] => [
  systemLine('sc.failed', { call, code }),
  blankLine,
  messageLine(`error.e${code}`),
];

/** Simulates `sc [\\server] verb [service]`. As in Windows, the field names are not translated. */
export const scProgram: Program = (call) => {
  const words = call.words.map(stripQuotes);
  if (words.length === 0 || asksForHelp(call)) return usage(0);
  const server = words[0]?.startsWith('\\\\') === true ? words.shift() : undefined;
  const verb = verbs.get(words.shift()?.toLowerCase() ?? '');
  if (verb === undefined) return usage(87);
  const node = findServer(call, server);
  if (node === undefined) return outputResponse(errorLines('OpenSCManager', 1722), 1722);
  return verb({ ...call, node, args: words });
};

export function completeSc(world: World, words: readonly string[]): readonly string[] {
  const [verb, service] = words.filter((word) => !word.startsWith('\\\\'));
  if (verb === undefined) return [...verbs.keys(), ...(words.length === 0 ? listServerNames(world) : [])];
  if (service === undefined) return [...listServiceNames(world), 'state='];
  return service === 'state=' ? [...stateFilters.keys()] : ['start=', ...startTypes.keys()];
}

function withService(call: ScCall, respond: (row: ServiceRow) => ProgramResponse): ProgramResponse {
  const [name] = call.args;
  if (name === undefined) return usage(87);
  const row = findService(call.world, call.node, name);
  return row === undefined ? outputResponse(errorLines('OpenService', 1060), 1060) : respond(row);
}

const stateFilters = new Map<string, (row: ServiceRow) => boolean>([
  ['active', ({ status }) => status !== 'stopped'],
  ['inactive', ({ status }) => status === 'stopped'],
  ['all', () => true],
]);

function query(call: ScCall, withProcess: boolean): ProgramResponse {
  const { world, node, args } = call;
  if (args.length === 1 && !args.join('').includes('='))
    return withService(call, (row) => outputResponse([preformatted(status(call, row, withProcess))]));
  const options = args.join(' ').toLowerCase().replace('type= service', '').trim();
  const filter = stateFilters.get(options === '' ? 'active' : (/^state= (\w+)$/.exec(options)?.[1] ?? ''));
  if (filter === undefined) return usage(87);
  const lines = serviceRows(world, node)
    .filter(filter)
    .toSorted((one, other) => (one.name.toLowerCase() < other.name.toLowerCase() ? -1 : 1))
    .flatMap((row) =>
      status(call, row, withProcess).toSpliced(2, 0, `DISPLAY_NAME: ${displayNameOf(call, row)}`),
    );
  return outputResponse([preformatted(lines)]);
}

const field = (name: string, value: string | number): string =>
  `        ${name.padEnd(19)}: ${value}`.trimEnd();

const states = {
  stopped: '1  STOPPED',
  starting: '2  START_PENDING',
  stopping: '3  STOP_PENDING',
  started: '4  RUNNING',
} as const;

const typeOf = ({ program }: ServiceRow): string =>
  /(svchost|inetinfo|lsass|services)\.exe$/.test(program)
    ? '20  WIN32_SHARE_PROCESS'
    : '10  WIN32_OWN_PROCESS';

function status({ world, node }: ScCall, row: ServiceRow, withProcess: boolean): readonly string[] {
  const code = row.status === 'stopped' && row.id === 'cluster' ? lastClusterExitCode(world, node) : 0;
  const isStoppable = row.status === 'started' && row.untouchable !== 'vital';
  const controls = isStoppable
    ? 'STOPPABLE, NOT_PAUSABLE, ACCEPTS_SHUTDOWN'
    : 'NOT_STOPPABLE, NOT_PAUSABLE, IGNORES_SHUTDOWN';
  return [
    '',
    `SERVICE_NAME: ${row.name}`,
    field('TYPE', typeOf(row)),
    field('STATE', states[row.status]),
    `${' '.repeat(32)}(${controls})`,
    field('WIN32_EXIT_CODE', `${code}  (0x${code.toString(16)})`),
    field('SERVICE_EXIT_CODE', '0  (0x0)'),
    field('CHECKPOINT', '0x0'),
    field('WAIT_HINT', '0x0'),
    ...(withProcess ? [field('PID', findServiceProcess(listProcesses(world, node), row)?.pid ?? 0)] : []),
  ];
}

/** 1069 is a failed logon (V-50), and 1067 is any other unexpected end. */
const exitCodeByEvent: Readonly<Partial<Record<DomainEvent['type'], WindowsErrorCode>>> = {
  'service.logonFailed': 1069,
  'service.hung': 1067,
  'node.couldNotJoinOrForm': 1067,
  'quorum.fullAtStart': 1067,
  'quorum.logUnusable': 1067,
  'node.joined': 0,
};

function lastClusterExitCode(world: World, node: ComputerNode): number {
  const last = world.events.findLast(
    ({ type, data }) =>
      (type === 'service.stopped' || type === 'service.rightsMissing' || type in exitCodeByEvent) &&
      'node' in data &&
      data.node === node.name,
  );
  if (last?.type === 'service.stopped') return last.data.orderly ? 0 : 1067;
  if (last?.type === 'service.rightsMissing') return missingRightsStatus(last.data);
  return last === undefined ? 0 : (exitCodeByEvent[last.type] ?? 0);
}

const startTypeFields = { automatic: '2   AUTO_START', manual: '3   DEMAND_START', disabled: '4   DISABLED' };
const builtInAccounts = {
  localSystem: 'LocalSystem',
  networkService: 'NT AUTHORITY\\NetworkService',
  localService: 'NT AUTHORITY\\LocalService',
};

function configuration(call: ScCall, row: ServiceRow): readonly PromptOutputItem[] {
  const [first = '', ...others] = row.dependsOn.map((id) => getServiceEntry(id).name);
  return [
    systemLine('sc.succeeded', { call: 'QueryServiceConfig' }),
    blankLine,
    preformatted([
      `SERVICE_NAME: ${row.name}`,
      field('TYPE', typeOf(row)),
      field('START_TYPE', startTypeFields[row.startType]),
      field('ERROR_CONTROL', '1   NORMAL'),
      field('BINARY_PATH_NAME', row.program),
      field('LOAD_ORDER_GROUP', ''),
      field('TAG', 0),
      field('DISPLAY_NAME', displayNameOf(call, row)),
      field('DEPENDENCIES', first),
      ...others.map((name) => field('', name)),
      field(
        'SERVICE_START_NAME',
        typeof row.logOn === 'string' ? builtInAccounts[row.logOn] : row.logOn.account,
      ),
    ]),
  ];
}

const startTypes = new Map<string, ServiceStartType>([
  ['auto', 'automatic'],
  ['demand', 'manual'],
  ['disabled', 'disabled'],
]);

/** Sets a startup type, as in `sc config POP3Svc start= demand` (E-23). The space is required. */
function configure(call: ScCall): ProgramResponse {
  const [, option = '', value = '', ...more] = call.args;
  if (option.toLowerCase() !== 'start=' || more.length > 0) return usage(87);
  const startType = startTypes.get(value.toLowerCase());
  if (startType === undefined)
    return outputResponse(
      [messageLine('sc.badStart', { word: value }), blankLine, systemLine('help.sc')],
      87,
    );
  return withService(call, ({ settable: service }) =>
    service === null
      ? outputResponse([messageLine('consoles-services:reason.startTypeFixed')], 50)
      : commandResponse({
          commands: [{ type: 'setServiceStartType', node: call.node.name, service, startType }],
          getOutput: () => [systemLine('sc.succeeded', { call: 'ChangeServiceConfig' })],
        }),
  );
}

/** Starts or stops the Cluster service. Unlike `net`, `sc` does not wait. */
function control(call: ScCall, row: ServiceRow, action: 'start' | 'stop'): ProgramResponse {
  const formatError = (code: WindowsErrorCode) =>
    errorLines(action === 'start' ? 'StartService' : 'ControlService', code);
  if (row.untouchable !== null) {
    const code = action === 'start' ? 1056 : 1062;
    return (action === 'start') === (row.status !== 'stopped')
      ? outputResponse(formatError(code), code)
      : outputResponse([messageLine(`consoles-services:untouchable.${row.untouchable}`)], 50);
  }
  const node = call.node.name;
  const switches = call.args.slice(1).join(' ');
  return commandResponse({
    commands: [
      action === 'stop'
        ? { type: 'stopClusterService', node }
        : { type: 'startClusterService', node, ...(switches === '' ? {} : { switches }) },
    ],
    formatError,
    getOutput: (world) => query({ ...call, world, args: [row.name] }, false).output ?? [],
  });
}
