import type { Command } from '#domain';
import type { SystemMessageName } from '../text-keys.ts';
import type { ServerDiskView } from './disk-views.ts';

/** An engine command that `diskpart` submits, and the message that reports its success. */
export interface DiskChange {
  readonly command: Command;
  readonly success: SystemMessageName;
}

export interface ChangeRequest {
  readonly node: string;
  /** The disk of the selected volume. */
  readonly disk: ServerDiskView;
  /** The lowercase arguments, split at spaces and equal signs. */
  readonly args: readonly string[];
}

/** Converts a command's arguments to a change, or to an error message. */
export type ChangeParser = (request: ChangeRequest) => DiskChange | SystemMessageName;

/** Parses `extend [size=n]`, which by default uses all of the unallocated space behind the volume (H-21). */
export const parseExtend: ChangeParser = ({ node, disk, args }) => {
  const [name, value = '', ...more] = args;
  const hasSize = name === 'size' && /^[1-9]\d{0,8}$/.test(value) && more.length === 0;
  if (name !== undefined && !hasSize) return 'diskpart.extendArguments';
  if (!disk.isShared) return 'diskpart.localNotExtendable';
  const command = { type: 'extendVolume', node, disk: disk.number } as const;
  return { command: hasSize ? { ...command, byMb: Number(value) } : command, success: 'diskpart.extended' };
};

const parseLetter = ([name, value = '', ...more]: readonly string[]): string | undefined =>
  name === 'letter' && /^[a-z]:?$/.test(value) && more.length === 0 ? value[0]?.toUpperCase() : undefined;

/** Parses `assign letter=x`. */
export const parseAssign: ChangeParser = ({ node, disk: { number, drive }, args }) => {
  const letter = parseLetter(args);
  if (letter === undefined) return 'diskpart.assignArguments';
  const command: Command =
    drive === undefined
      ? { type: 'changeDriveLetter', node, disk: number, letter }
      : { type: 'setLocalDriveLetter', node, drive, letter };
  return { command, success: 'diskpart.assigned' };
};

/** Parses `remove [letter=x]`. */
export const parseRemove: ChangeParser = ({ node, disk: { number, drive, volume }, args }) => {
  if (volume?.letter === '' || (args.length > 0 && parseLetter(args) !== volume?.letter))
    return 'diskpart.noSuchLetter';
  const command: Command =
    drive === undefined
      ? { type: 'removeDriveLetter', node, disk: number }
      : { type: 'setLocalDriveLetter', node, drive, letter: '' };
  return { command, success: 'diskpart.removed' };
};

/** Parses `create partition primary [align=n]` (H-141). */
export const parseCreatePartition: ChangeParser = ({ node, disk, args }) => {
  const [name, value = '', ...more] = args;
  const isAligned = name === 'align' && /^[1-9]\d{0,5}$/.test(value) && more.length === 0;
  if (name !== undefined && !isAligned) return 'diskpart.createArguments';
  if (!disk.isShared) return 'diskpart.noFreeSpace';
  const command = { type: 'createPartition', node, disk: disk.number } as const;
  return {
    command: isAligned ? { ...command, alignKb: Number(value) } : command,
    success: 'diskpart.created',
  };
};
