import {
  type Disk,
  findDiskByLetterOrMountPath,
  findNodeByName,
  findVolumeLock,
  listJobsByKind,
  listNodesWithDiskMounted,
  systemDiskSize,
  type World,
} from '#domain';
import type { Program, ProgramResponse, PromptOutputItem, ShellState } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** The exit code for a volume that could not be checked (H-9). */
const NOT_CHECKED = 3;

const isVolume = (word: string): boolean => /^[a-z]:(\\.*)?$/.test(word);

/** Simulates `chkdsk [volume] [/f] [/r] [/x]`. The volume is a drive letter or a mount point. */
export const chkdsk: Program = ({ world, at, words }) => {
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  if (args.includes('/?')) return outputResponse([messageLine('help.chkdsk')]);
  const invalidArg = args.find((word) => !isVolume(word) && !/^(\/[frxvic])+$/.test(word));
  if (invalidArg !== undefined)
    return outputResponse([messageLine('chkdsk.badParameter', { word: invalidArg })], NOT_CHECKED);
  const switches = args.filter((word) => !isVolume(word)).join('');
  const repairs = /[frx]/.test(switches);
  const volume = args.find(isVolume) ?? at.cwd.slice(0, 2).toLowerCase();
  if (/^c:\\?$/.test(volume)) {
    const heading = describeVolume('NTFS', '');
    return repairs ? cannotLock(heading) : readOnlyCheck(heading, systemDiskSize.sizeMb);
  }
  const node = findNodeByName(world, at.node);
  const disk = findDiskByLetterOrMountPath(world, volume);
  if (
    disk?.volume == null ||
    node === undefined ||
    !listNodesWithDiskMounted(world, disk.id).includes(node.id)
  )
    return outputResponse([messageLine('chkdsk.noVolume')], NOT_CHECKED);
  if (findVolumeLock(world, disk.id) !== undefined)
    return outputResponse([messageLine('chkdsk.noVolume')], NOT_CHECKED);
  const { fileSystem, label } = disk.volume;
  if (fileSystem === 'RAW')
    return outputResponse(
      [messageLine('chkdsk.type', { fileSystem }), messageLine('chkdsk.raw')],
      NOT_CHECKED,
    );
  const heading = describeVolume(fileSystem, label);
  if (!repairs) return readOnlyCheck(heading, disk.sizeMb);
  // The prompt itself keeps a handle open on its current drive (K-12).
  const isCurrentDrive = at.cwd.slice(0, 1).toUpperCase() === disk.volume.letter;
  return isCurrentDrive && !switches.includes('x')
    ? cannotLock(heading)
    : repair(at, disk, switches, heading);
};

function describeVolume(fileSystem: string, label: string): readonly PromptOutputItem[] {
  const type = messageLine('chkdsk.type', { fileSystem });
  return label === '' ? [type] : [type, messageLine('chkdsk.label', { label })];
}

function cannotLock(heading: readonly PromptOutputItem[]): ProgramResponse {
  return outputResponse([...heading, messageLine('chkdsk.inUse')], NOT_CHECKED);
}

function cleanReport(sizeMb: number): readonly PromptOutputItem[] {
  return [
    blankLine,
    ...([1, 2, 3] as const).map((stage) => messageLine(`chkdsk.stage${stage}`)),
    blankLine,
    messageLine('chkdsk.clean'),
    messageLine('chkdsk.total', { kb: sizeMb * 1024 }),
  ];
}

function readOnlyCheck(heading: readonly PromptOutputItem[], sizeMb: number): ProgramResponse {
  return outputResponse([...heading, blankLine, messageLine('chkdsk.readOnly'), ...cleanReport(sizeMb)]);
}

/** Locks the volume and waits until the check finishes or the cluster takes the disk away (H-11). */
function repair(
  { node }: ShellState,
  { number, sizeMb }: Disk,
  switches: string,
  heading: readonly PromptOutputItem[],
): ProgramResponse {
  const jobState = (world: World) =>
    listJobsByKind(world, 'repairVolume').findLast(({ payload }) => payload.disk === number)?.state;
  return {
    commands: [
      {
        type: 'repairVolume',
        node,
        disk: number,
        ...(switches.includes('r') ? { scanSectors: true } : {}),
        ...(switches.includes('x') ? { forceDismount: true } : {}),
      },
    ],
    opening: heading,
    waitFor: { timeoutMs: null, done: (world) => jobState(world) !== 'running' },
    outcome: ([verdict], world) => {
      if (verdict?.ok === false) {
        const { reason, params } = verdict;
        return {
          output: [messageLine('chkdsk.inUse'), { kind: 'reason', reason, params }],
          exitCode: NOT_CHECKED,
        };
      }
      const state = jobState(world);
      if (state === 'failed') return { output: [messageLine('chkdsk.aborted')], exitCode: NOT_CHECKED };
      return { output: state === 'done' ? cleanReport(sizeMb) : [], exitCode: 0 };
    },
  };
}
