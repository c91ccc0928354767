import type { World } from '#domain';
import { listJobsByKind } from '#domain/selectors';
import type { MountedVolume } from '../files/drives.ts';
import { withNoEffectNote } from '../programs/switch-table.ts';
import type { Program, ProgramResponse, PromptOutputItem, ShellState } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { isVolumeName, openVolume } from './dirty-bit.ts';

/** The exit codes for a repaired volume, an unchecked or unrepaired one, and an ended process (H-9). */
const REPAIRED = 1;
const NOT_CHECKED = 3;
const TERMINATED = 3_221_225_786;

/** Simulates `chkdsk [volume] [/f] [/r] [/x]`. The volume is a drive letter or a mount point. */
export const chkdsk: Program = (call) =>
  withNoEffectNote(
    check(call),
    call.words
      .filter((word) => word.startsWith('/'))
      .join('')
      .match(/\/[vic](?![a-z])/gi) ?? [],
  );

const check: Program = (call) => {
  const { at, words } = call;
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  if (args.includes('/?')) return outputResponse([messageLine('help.chkdsk')]);
  const invalidArg =
    args.find((word) => !isVolumeName(word) && !/^(\/[frxvic])+$/.test(word)) ?? args.filter(isVolumeName)[1];
  if (invalidArg !== undefined)
    return outputResponse([messageLine('chkdsk.badParameter', { word: invalidArg })], NOT_CHECKED);
  const switches = args.filter((word) => !isVolumeName(word)).join('');
  const repairs = /[frx]/.test(switches);
  const volume = openVolume(call, args.find(isVolumeName) ?? at.cwd.slice(0, 2));
  if (volume === undefined) return outputResponse([messageLine('chkdsk.noVolume')], NOT_CHECKED);
  const { fileSystem, label } = volume;
  if (fileSystem === 'RAW')
    return outputResponse(
      [messageLine('chkdsk.type', { fileSystem }), messageLine('chkdsk.raw')],
      NOT_CHECKED,
    );
  const heading = describeVolume(fileSystem, label);
  if (!repairs) return readOnlyCheck(heading, volume);
  // The prompt itself keeps a handle open on its current drive (K-12).
  const isCurrentDrive = at.cwd.slice(0, 1).toUpperCase() === volume.letter;
  if (volume.number === 0 || (isCurrentDrive && !switches.includes('x'))) return cannotLock(heading);
  // A USB disk is empty, so its check takes no time.
  if (volume.shared === undefined) return outputResponse([...heading, ...report(volume, true)]);
  return repair(at, volume, switches, heading);
};

function describeVolume(fileSystem: string, label: string): readonly PromptOutputItem[] {
  const type = messageLine('chkdsk.type', { fileSystem });
  return label === '' ? [type] : [type, messageLine('chkdsk.label', { label })];
}

function cannotLock(heading: readonly PromptOutputItem[]): ProgramResponse {
  return outputResponse([...heading, messageLine('chkdsk.inUse')], NOT_CHECKED);
}

function report({ sizeMb, isDirty }: MountedVolume, repairs: boolean): readonly PromptOutputItem[] {
  const problems = systemLine(repairs ? 'chkdsk.corrected' : 'chkdsk.problems');
  return [
    blankLine,
    ...([1, 2, 3] as const).map((stage) => messageLine(`chkdsk.stage${stage}`)),
    blankLine,
    isDirty ? problems : messageLine('chkdsk.clean'),
    messageLine('chkdsk.total', { kb: sizeMb * 1024 }),
  ];
}

function readOnlyCheck(heading: readonly PromptOutputItem[], volume: MountedVolume): ProgramResponse {
  return outputResponse(
    [...heading, blankLine, messageLine('chkdsk.readOnly'), ...report(volume, false)],
    volume.isDirty ? NOT_CHECKED : 0,
  );
}

/** Locks the volume and waits until the check finishes or the cluster takes the disk away (H-11). */
function repair(
  { node }: ShellState,
  volume: MountedVolume,
  switches: string,
  heading: readonly PromptOutputItem[],
): ProgramResponse {
  const findJob = (world: World) =>
    listJobsByKind(world, 'repairVolume').findLast(({ payload }) => payload.disk === volume.number);
  return {
    commands: [
      {
        type: 'repairVolume',
        node,
        disk: volume.number,
        ...(switches.includes('r') ? { scanSectors: true } : {}),
        ...(switches.includes('x') ? { forceDismount: true } : {}),
      },
    ],
    opening: heading,
    waitFor: {
      timeoutMs: null,
      done: (world) => findJob(world)?.state !== 'running',
      cancel: { type: 'stopVolumeCheck', node, disk: volume.number },
    },
    outcome: ([result], world) => {
      if (result?.ok === false) {
        const { reason, params } = result;
        return {
          output: [messageLine('chkdsk.inUse'), { kind: 'reason', reason, params }],
          exitCode: NOT_CHECKED,
        };
      }
      const job = findJob(world);
      if (job?.state === 'done')
        return { output: report(volume, true), exitCode: volume.isDirty ? REPAIRED : 0 };
      if (job?.state !== 'failed') return { output: [], exitCode: 0 };
      const wasEnded = world.events.some(
        (event) =>
          event.type === 'job.failed' && event.data.job === job.id && event.data.reason === 'cancelled',
      );
      return wasEnded
        ? { output: [systemLine('chkdsk.ended')], exitCode: TERMINATED }
        : { output: [messageLine('chkdsk.aborted')], exitCode: NOT_CHECKED };
    },
  };
}
