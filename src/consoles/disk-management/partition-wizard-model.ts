import type { CommandOf, ReasonCode } from '#domain';
import type { WizardSpec, WizardState } from '../shared/wizard-machine.ts';
import type { DiskBarContent } from './disk-rows.ts';

/** The New Partition Wizard's pages, in order. */
export const partitionPageIds = ['welcome', 'type', 'size', 'letter', 'format', 'completing'] as const;

export type PartitionPageId = (typeof partitionPageIds)[number];

/** The input fields of the New Partition Wizard. */
export interface PartitionFields {
  readonly node: string;
  readonly disk: number;
  /** The drive letter to assign, or an empty string if none is available. */
  readonly letter: string;
  /** The mount point to use instead of a drive letter, if any (L-14). */
  readonly mountPath?: string | undefined;
  readonly fileSystem: 'NTFS' | 'FAT32';
  readonly label: string;
}

/** The errors to report on the format page. */
const formatCodes: readonly ReasonCode[] = [
  'name.empty',
  'name.tooLong',
  'name.invalidCharacters',
  'name.taken',
];

/** Defines the New Partition Wizard, which submits `formatVolume`. */
export const partitionWizardSpec: WizardSpec<PartitionFields, PartitionPageId> = {
  getPages: () => partitionPageIds,
  buildCommand: buildFormatVolumeCommand,
  findErrorPage: (reason) => {
    if (/^(letter|mount)\./.test(reason)) return 'letter';
    return formatCodes.includes(reason) ? 'format' : 'welcome';
  },
  findMissingInput: (page, { letter, mountPath }) =>
    page === 'letter' && letter === '' && mountPath === undefined
      ? { reason: 'letter.invalid', params: { letter: '' } }
      : null,
};

/** Returns the initial wizard state. `letter` is the first free drive letter. */
export function initialPartitionWizardState(
  node: string,
  disk: number,
  letter: string,
  label: string,
): WizardState<PartitionFields, PartitionPageId> {
  return { page: 'welcome', fields: { node, disk, letter, fileSystem: 'NTFS', label } };
}

export function buildFormatVolumeCommand(fields: PartitionFields): CommandOf<'formatVolume'> {
  const { node, disk, fileSystem, label, letter, mountPath } = fields;
  const volume = { node, disk, fileSystem, label: label.trim() } as const;
  return mountPath === undefined
    ? { type: 'formatVolume', ...volume, letter }
    : { type: 'formatVolume', ...volume, letter: '', mountPath: mountPath.trim() };
}

/** Returns the Format dialog's initial values for a volume. A RAW volume defaults to NTFS. */
export function volumeToPartitionFields(
  node: string,
  disk: number,
  { letter, label, fileSystem }: Extract<DiskBarContent, { kind: 'partition' }>,
): PartitionFields {
  return { node, disk, letter, label, fileSystem: fileSystem === 'RAW' ? 'NTFS' : fileSystem };
}
