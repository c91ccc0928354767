import type { ComputerNode } from '#domain';
import { loggedOnUser, type Process, qualifiedUserName, serviceRows } from '#domain/selectors';
import { createWildcardTest } from '../files/paths.ts';
import type { Program, ProgramCall } from '../prompt-types.ts';
import { formatInteger, messageLine, outputResponse, preformatted, systemLine } from '../responses.ts';
import { findServer } from './remote-server.ts';
import { findServiceProcess, listProcesses } from './services.ts';
import { asksForHelp, parseSwitches } from './switches.ts';

interface Task extends Process {
  readonly account: string;
  readonly services: readonly string[];
}

const columnWidths = {
  image: 25,
  pid: 8,
  session: 16,
  sessionNumber: 11,
  memory: 12,
  user: 32,
  services: 44,
};
type Column = keyof typeof columnWidths;
const rightAligned: readonly Column[] = ['pid', 'sessionNumber', 'memory'];
const standardColumns: readonly Column[] = ['image', 'pid', 'session', 'sessionNumber', 'memory'];

/** Simulates `tasklist [/s server] [/svc | /v] [/fi filter] [/fo format] [/nh]`. */
export const tasklist: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.tasklist')]);
  const invalid = (word: string) =>
    outputResponse([systemLine('invalidArgument', { word, program: 'TASKLIST' })], 1);
  const switches = parseSwitches(call.words, ['svc', 'v', 'nh'], ['s', 'fi', 'fo']);
  if (typeof switches === 'string') return invalid(switches);
  const format = switches.get('fo')?.[0]?.toLowerCase() ?? 'table';
  if (!['table', 'list', 'csv'].includes(format)) return invalid(format);
  const filters = (switches.get('fi') ?? []).map(parseFilter);
  if (filters.includes(null)) return outputResponse([systemLine('tasklist.badFilter')], 1);
  const node = findServer(call, switches.get('s')?.[0]);
  if (node === undefined) return outputResponse([messageLine('error.e1722')], 1);
  const tasks = listTasks(call, node).filter((task) => filters.every((filter) => filter?.(task)));
  if (tasks.length === 0) return outputResponse([systemLine('tasklist.none')]);
  const verbose: readonly Column[] = switches.has('v') ? [...standardColumns, 'user'] : standardColumns;
  const columns: readonly Column[] = switches.has('svc') ? ['image', 'pid', 'services'] : verbose;
  return outputResponse([preformatted(formatTasks(call, tasks, columns, format, !switches.has('nh')))]);
};

function listTasks({ world }: ProgramCall, node: ComputerNode): readonly Task[] {
  const processes = listProcesses(world, node);
  const services = serviceRows(world, node);
  const accounts = {
    system: 'NT AUTHORITY\\SYSTEM',
    networkService: 'NT AUTHORITY\\NETWORK SERVICE',
    localService: 'NT AUTHORITY\\LOCAL SERVICE',
    administrator: qualifiedUserName(world, loggedOnUser(node) ?? 'Administrator'),
    cluster: qualifiedUserName(world, world.cluster?.serviceAccount ?? ''),
  };
  return processes.map((process) => ({
    ...process,
    account: accounts[process.user],
    services: services
      .filter((row) => findServiceProcess(processes, row) === process)
      .map(({ name }) => name),
  }));
}

const textFields = new Map<string, (task: Task) => readonly string[]>([
  ['imagename', ({ image }) => [image]],
  ['username', ({ account }) => [account, account.split('\\').at(-1) ?? '']],
  ['services', ({ services }) => services],
]);
const numberFields = new Map<string, (task: Task) => number>([
  ['pid', ({ pid }) => pid],
  ['memusage', ({ memoryKb }) => memoryKb],
]);
/** The signs of `field - value` that each operator accepts. */
const acceptedSigns = new Map(
  Object.entries({ eq: [0], ne: [-1, 1], gt: [1], lt: [-1], ge: [0, 1], le: [-1, 0] }),
);

function parseFilter(text: string): ((task: Task) => boolean) | null {
  const [, name = '', operator = '', value = ''] =
    /^(\w+) +(\w\w) +(.+)$/.exec(text.trim().toLowerCase()) ?? [];
  const [textOf, numberOf, signs] = [
    textFields.get(name),
    numberFields.get(name),
    acceptedSigns.get(operator),
  ];
  if (textOf !== undefined && ['eq', 'ne'].includes(operator))
    return (task) => textOf(task).some(createWildcardTest(value)) === (operator === 'eq');
  if (numberOf === undefined || signs === undefined || !/^\d+$/.test(value)) return null;
  return (task) => signs.includes(Math.sign(numberOf(task) - Number(value)));
}

function formatTasks(
  { reader }: ProgramCall,
  tasks: readonly Task[],
  columns: readonly Column[],
  format: string,
  withHeader: boolean,
): readonly string[] {
  const headers = columns.map((column) => reader.text(`prompt-system:tasklist.column.${column}`, {}));
  const rows = tasks.map((task) => {
    const cells = {
      image: task.image,
      pid: String(task.pid),
      session: 'Console',
      sessionNumber: '0',
      memory: `${formatInteger(reader, task.memoryKb)} K`,
      user: task.account,
      services: task.services.join(', ') || reader.text('prompt-system:notApplicable', {}),
    };
    return columns.map((column) => cells[column]);
  });
  if (format === 'list')
    return rows.flatMap((row) => [
      '',
      ...row.map((cell, index) => `${`${headers[index]}:`.padEnd(17)}${cell}`),
    ]);
  if (format === 'csv')
    return [...(withHeader ? [headers] : []), ...rows].map((row) => `"${row.join('","')}"`);
  const rules = columns.map((column) => '='.repeat(columnWidths[column]));
  const lineOf = (row: readonly string[]) =>
    columns
      .map((column, index) => {
        const [cell, width] = [row[index] ?? '', columnWidths[column]];
        return rightAligned.includes(column) ? cell.padStart(width) : cell.padEnd(width);
      })
      .join(' ')
      .trimEnd();
  const body = columns.includes('services') ? rows.flatMap(wrapServices) : rows;
  return ['', ...[...(withHeader ? [headers, rules] : []), ...body].map(lineOf)];
}

/** Continues a long list of services, which is the last cell, on additional rows. */
function wrapServices(row: readonly string[]): readonly (readonly string[])[] {
  const parts = row.at(-1)?.match(new RegExp(`\\S.{0,${columnWidths.services - 1}}(?= |$)|\\S+`, 'g')) ?? [];
  return parts.map((part, index) => [...row.slice(0, -1).map((cell) => (index === 0 ? cell : '')), part]);
}
