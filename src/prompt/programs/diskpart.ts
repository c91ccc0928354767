import {
  type ComputerNode,
  canModifyDisk,
  type Disk,
  findNodeByName,
  freeDiskSpaceMb,
  listNodesWithDiskMounted,
  mountPath,
  systemDiskSize,
  visibleDisks,
} from '#domain';
import { readSimulatedFile } from '../files/file-access.ts';
import type { InteractiveProgram, Program, ProgramContext, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, outputResponse, systemLine, tableOutput } from '../responses.ts';
import type { SystemMessageName } from '../system-text-keys.ts';
import { asksForHelp, parseSwitches } from './switches.ts';

/** A disk as this server sees it. Each disk has at most one partition, which fills it. */
interface DiskView extends Pick<Disk, 'number' | 'sizeMb' | 'dynamic' | 'gpt'> {
  /** False while another node has reserved the disk (L-41). */
  readonly isReadable: boolean;
  readonly volume: { letter: string; label: string; fileSystem: string; path: string; freeMb: number } | null;
}

interface Session extends ProgramContext {
  readonly disks: readonly DiskView[];
  readonly volumes: readonly DiskView[];
  /** The disk that has the focus. Selecting a volume also selects its disk. */
  readonly selected: DiskView | undefined;
}

interface Step {
  readonly output: readonly PromptOutputItem[];
  readonly selects?: number;
  readonly failed?: true;
}

const failure = (name: SystemMessageName): Step => ({ output: [systemLine(name)], failed: true });
const print = (...output: readonly PromptOutputItem[]): Step => ({ output });

/** The commands. As in Windows, each word can be shortened to three letters. */
const commands: Readonly<Record<string, (session: Session, argument: string) => Step>> = {
  'list disk': (session) => print(diskTable(session, session.disks)),
  'list volume': (session) => print(volumeTable(session, session.volumes)),
  'list partition': listPartitions,
  'select disk': ({ disks }, argument) => {
    const disk = disks.find(({ number }) => String(number) === argument);
    if (disk === undefined) return failure('diskpart.badDisk');
    return { output: [systemLine('diskpart.diskSelected', { number: disk.number })], selects: disk.number };
  },
  'select volume': ({ volumes }, argument) => {
    const letter = argument.replace(':', '').toUpperCase();
    const number = volumes.findIndex(
      ({ volume }, index) => String(index) === argument || (letter !== '' && volume?.letter === letter),
    );
    const disk = volumes[number];
    if (disk === undefined) return failure('diskpart.badVolume');
    return { output: [systemLine('diskpart.volumeSelected', { number })], selects: disk.number };
  },
  'detail disk': (session) => {
    const { selected } = session;
    if (selected === undefined) return failure('diskpart.noDisk');
    const table =
      selected.volume === null ? systemLine('diskpart.noVolumes') : volumeTable(session, [selected]);
    return print(diskTable(session, [selected]), blankLine, table);
  },
  'detail volume': (session) => {
    const { selected } = session;
    if (selected?.volume == null) return failure('diskpart.noVolume');
    const sizes = { size: formatSize(selected.sizeMb), free: formatSize(selected.volume.freeMb) };
    return print(diskTable(session, [selected]), blankLine, systemLine('diskpart.capacity', sizes));
  },
  rescan: () => print(systemLine('diskpart.rescanned')),
  help: () => print(systemLine('help.diskpartCommands')),
  rem: () => print(),
};

const isExit = (line: string): boolean => /^\s*exit?\s*$/i.test(line);

/** Simulates the listing commands of `diskpart`, which come from the keyboard, a script or a pipe. */
export const diskpart: Program = (call) => {
  const switches = parseSwitches(call.words, [], ['s']);
  if (typeof switches === 'string')
    return outputResponse([systemLine('help.diskpart')], asksForHelp(call) ? 0 : 2);
  const output: PromptOutputItem[] = [systemLine('diskpart.banner', { node: call.at.node })];
  const path = switches.get('s')?.[0];
  const script = path === undefined ? { lines: call.input } : readSimulatedFile(call, path);
  if (typeof script === 'string') return outputResponse([...output, systemLine('diskpart.noScript')], 3);
  if (script.lines === null) return { output, interactive: createInterpreter(undefined) };
  let selected: number | undefined;
  for (const line of script.lines) {
    if (isExit(line)) break;
    const step = runCommand(call, selected, line);
    output.push(blankLine, ...step.output);
    if (step.failed) return outputResponse(output, 4);
    selected = step.selects ?? selected;
  }
  return outputResponse(output);
};

function createInterpreter(selected: number | undefined): InteractiveProgram {
  return {
    prompt: 'DISKPART> ',
    completions: [...Object.keys(commands).flatMap((name) => name.split(' ')), 'exit'],
    readLine: (call) => {
      if (isExit(call.rest)) return outputResponse([systemLine('diskpart.leaving')]);
      const { output, selects = selected } = runCommand(call, selected, call.rest);
      return { output, interactive: createInterpreter(selects) };
    },
  };
}

function runCommand(context: ProgramContext, selected: number | undefined, line: string): Step {
  const words = line
    .toLowerCase()
    .split(/[\s=]+/)
    .filter((word) => word !== '');
  const node = findNodeByName(context.world, context.at.node);
  if (words.length === 0 || node === undefined) return print();
  const isTyped = (full: string, index: number) =>
    (words[index]?.length ?? 0) >= 3 && full.startsWith(words[index] ?? '');
  const [, command] = Object.entries(commands).find(([name]) => name.split(' ').every(isTyped)) ?? [];
  if (command === undefined) return failure('help.diskpartCommands');
  const disks = listDisks(context, node);
  const volumes = disks.filter(({ volume }) => volume !== null);
  const session = { ...context, disks, volumes, selected: disks.find(({ number }) => number === selected) };
  return command(session, words[2] ?? '');
}

function listDisks({ world }: ProgramContext, node: ComputerNode): readonly DiskView[] {
  const { sizeMb, freeMb } = systemDiskSize;
  const shared = visibleDisks(world, node.id).map((disk): DiskView => {
    const isReadable = canModifyDisk(world, node.id, disk.id);
    if (!isReadable || disk.volume === null) return { ...disk, isReadable, volume: null };
    const isMounted = listNodesWithDiskMounted(world, disk.id).includes(node.id);
    const access = isMounted ? { path: mountPath(world, disk) } : { path: '', letter: '' };
    return {
      ...disk,
      isReadable,
      volume: { ...disk.volume, ...access, freeMb: freeDiskSpaceMb(world, disk) },
    };
  });
  const volume = { letter: 'C', label: '', fileSystem: 'NTFS', path: '', freeMb };
  return [{ number: 0, sizeMb, isReadable: true, volume }, ...shared];
}

function formatSize(mb: number): string {
  if (mb === 0) return '0 B';
  return mb < 10_000 ? `${mb} MB` : `${Math.round(mb / 1_024)} GB`;
}

type ColumnName = SystemMessageName extends infer Name
  ? Name extends `diskpart.column.${infer C}`
    ? C
    : never
  : never;

function table(widths: Readonly<Partial<Record<ColumnName, number>>>, rows: readonly (readonly string[])[]) {
  const columns = (Object.keys(widths) as ColumnName[]).map((name) => ({
    header: `prompt-system:diskpart.column.${name}` as const,
    width: widths[name] ?? 0,
    ...(['size', 'free', 'offset'].includes(name) ? { align: 'right' as const } : {}),
  }));
  return tableOutput(columns, rows);
}

const text = ({ reader }: Session, name: SystemMessageName, number = 0): string =>
  reader.text(`prompt-system:${name}`, { number });
const marker = ({ selected }: Session, disk: DiskView): string => (disk === selected ? '* ' : '  ');

function diskTable(session: Session, disks: readonly DiskView[]): PromptOutputItem {
  return table(
    { disk: 10, status: 10, size: 8, free: 8, dynamic: 3, gpt: 3 },
    disks.map((disk) => [
      marker(session, disk) + text(session, 'diskpart.disk', disk.number),
      text(session, disk.isReadable ? 'diskpart.online' : 'diskpart.unreadable'),
      formatSize(disk.sizeMb),
      formatSize(disk.isReadable && disk.volume === null ? disk.sizeMb : 0),
      disk.dynamic === true ? ' *' : '',
      disk.gpt === true ? ' *' : '',
    ]),
  );
}

function volumeTable(session: Session, disks: readonly DiskView[]): PromptOutputItem {
  return table(
    { volume: 12, letter: 3, label: 11, fileSystem: 5, type: 10, size: 8, status: 9, info: 8 },
    disks.map((disk) => [
      marker(session, disk) + text(session, 'diskpart.volume', session.volumes.indexOf(disk)),
      ` ${disk.volume?.letter ?? ''}`,
      disk.volume?.label ?? '',
      disk.volume?.fileSystem ?? '',
      text(session, disk.dynamic === true ? 'diskpart.simple' : 'diskpart.partition'),
      formatSize(disk.sizeMb),
      text(session, 'diskpart.healthy'),
      disk.number === 0 ? 'System' : (disk.volume?.path ?? ''),
    ]),
  );
}

function listPartitions(session: Session): Step {
  const { selected } = session;
  if (selected === undefined) return failure('diskpart.noDisk');
  if (selected.volume === null) return print(systemLine('diskpart.noVolumes'));
  const row = [`  ${text(session, 'diskpart.partition')} 1`, text(session, 'diskpart.primary')];
  return print(
    table({ partition: 15, type: 16, size: 8, offset: 8 }, [[...row, formatSize(selected.sizeMb), '32 KB']]),
  );
}
