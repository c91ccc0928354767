import type { Command, ComputerNode, ServiceStartType, World } from '#domain';
import {
  findNodeByName,
  getServiceEntry,
  getServiceRefusal,
  listDiagnosticSwitches,
  normalizePrincipalName,
  type ServiceRow,
  sameName,
  serviceRows,
  toStartServiceCommand,
} from '#domain/selectors';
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
  lastClusterExitCode,
  listProcesses,
  listRunningDependents,
  listServiceNames,
  toStopCommands,
} from './services.ts';
import { withNoEffectNote } from './switch-table.ts';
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
  return service === 'state='
    ? [...stateFilters.keys()]
    : ['start=', 'password=', 'obj=', ...startTypes.keys()];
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
  if (/^(obj|password)=$/i.test(option)) return configureLogon(call);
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

/** Stores the Cluster service's password on one node. As in Windows, it is not verified (O-24). */
function configureLogon(call: ScCall): ProgramResponse {
  const { world, node, args } = call;
  const findValue = (option: string): string | undefined =>
    args.find((_, index) => index % 2 === 0 && args[index - 1]?.toLowerCase() === option);
  const [account, password] = [findValue('obj='), findValue('password=')];
  if (password === undefined || args.length !== (account === undefined ? 3 : 5)) return usage(87);
  return withService(call, ({ id, logOn }) => {
    const own = typeof logOn === 'string' ? '' : normalizePrincipalName(world, logOn.account);
    if (id !== 'cluster' || !sameName(normalizePrincipalName(world, account ?? own), own))
      return outputResponse([systemLine('sc.accountFixed')], 50);
    return commandResponse({
      commands: [{ type: 'setServicePassword', node: node.name, password }],
      formatError: (code) => errorLines('ChangeServiceConfig', code),
      getOutput: () => [systemLine('sc.succeeded', { call: 'ChangeServiceConfig' })],
    });
  });
}

/** Starts or stops a service. Unlike `net`, `sc` does not wait. */
function control(call: ScCall, row: ServiceRow, action: 'start' | 'stop'): ProgramResponse {
  const formatError = (code: WindowsErrorCode) =>
    errorLines(action === 'start' ? 'StartService' : 'ControlService', code);
  if (row.id !== 'cluster' && (action === 'start') === (row.status !== 'stopped')) {
    const code = action === 'start' ? 1056 : 1062;
    return outputResponse(formatError(code), code);
  }
  const isResourceStop = action === 'stop' && row.untouchable === 'clustered';
  if (isResourceStop && listRunningDependents(call.world, call.node, row).length > 0)
    return outputResponse(formatError(1051), 1051); // C-13
  if (row.untouchable !== null && !isResourceStop)
    return outputResponse(
      [messageLine(`consoles-services:untouchable.${getServiceRefusal(row, action)}`)],
      50,
    );
  const node = call.node.name;
  const switches = call.args.slice(1).join(' ');
  const clusterCommand: Command =
    action === 'stop'
      ? { type: 'stopClusterService', node }
      : toStartServiceCommand(call.world, node, switches || undefined);
  if (switches !== '' && (action === 'stop' || row.id !== 'cluster')) return usage(87);
  const response = commandResponse({
    commands: isResourceStop
      ? toStopCommands(call.world, call.node, row)
      : [row.id === 'virusScanner' ? { type: 'controlVirusScanner', node, action } : clusterCommand],
    formatError,
    getOutput: (world) =>
      query({ ...call, world, node: findNodeByName(world, node) ?? call.node, args: [row.name] }, false)
        .output ?? [],
  });
  return withNoEffectNote(response, listDiagnosticSwitches(switches));
}
