import type { TFunction } from 'i18next';
import type { Command, CommandResult } from '#domain';
import type { MenuItem } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import type { DiskConfirmationKind } from './disk-confirmation-box.tsx';
import type { DiskRow } from './disk-rows.ts';
import { listAvailableDriveLetters } from './drive-letters.ts';
import { buildFormatVolumeCommand, volumeToPartitionFields } from './partition-wizard-model.ts';

/** Identifies the dialog that a disk menu item opens. */
export type DiskDialogRequest =
  | { readonly kind: 'initialise'; readonly first: readonly number[] }
  | { readonly kind: 'partition' | 'format' | 'letter' | DiskConfirmationKind; readonly disk: number };

export interface DiskMenuContext {
  readonly row: DiskRow;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly t: TFunction<'consoles-windows'>;
  readonly open: (dialog: DiskDialogRequest) => void;
}

/** Builds a disk's context menu. Commands that the engine would reject are disabled. */
export function buildDiskMenu(context: DiskMenuContext): readonly MenuItem[] {
  const { row, node, commands, t, open } = context;
  const disk = row.number;
  if (row.usbDrive !== undefined)
    return [
      {
        id: 'changeLetter',
        label: t('disk.menu.changeLetter'),
        onAction: () => open({ kind: 'letter', disk }),
      },
    ];
  const initialize = commands.query({ type: 'initialiseDisk', node, disk });
  const fields = { node, disk, fileSystem: 'NTFS', label: '' } as const;
  const partition = queryWithFreeLetter(commands, (letter) =>
    buildFormatVolumeCommand({ ...fields, letter }),
  );
  const letter = queryWithFreeLetter(commands, (candidate) => ({
    type: 'changeDriveLetter',
    node,
    disk,
    letter: candidate,
  }));
  const format =
    row.bar.kind === 'partition'
      ? commands.query(buildFormatVolumeCommand(volumeToPartitionFields(node, disk, row.bar)))
      : null;
  const deletion = commands.query({ type: 'deleteVolume', node, disk });
  const kind = row.isDynamic ? 'dynamic' : 'basic';
  const opposite = row.isDynamic ? 'basic' : 'dynamic';
  const conversion = commands.query({ type: 'convertDisk', node, disk, to: opposite });
  const toMbr = commands.query({ type: 'convertDisk', node, disk, to: 'mbr' });
  const occupied = (row.disk?.unallocatedMb ?? 0) > 0 ? t('disk.menu.extendHint') : t('disk.menu.noSpace');
  const noSpace = format === null ? getRejectionMessage(partition) : occupied;
  return [
    item(context, 'initialise', t('disk.menu.initialise'), getRejectionMessage(initialize), {
      kind: 'initialise',
      first: [disk],
    }),
    item(context, 'newPartition', t(`disk.menu.new.${kind}`), noSpace, { kind: 'partition', disk }),
    ...(format === null
      ? []
      : [
          item(context, 'format', t('disk.menu.format'), getRejectionMessage(format), {
            kind: 'format',
            disk,
          }),
        ]),
    item(context, 'changeLetter', t('disk.menu.changeLetter'), getRejectionMessage(letter), {
      kind: 'letter',
      disk,
    }),
    item(context, 'delete', t(`disk.menu.delete.${kind}`), getRejectionMessage(deletion), {
      kind: 'delete',
      disk,
    }),
    item(context, 'convert', t(`disk.menu.convertTo.${opposite}`), getRejectionMessage(conversion), {
      kind: opposite,
      disk,
    }),
    ...(row.isGpt
      ? [item(context, 'toMbr', t('disk.menu.toMbr'), getRejectionMessage(toMbr), { kind: 'mbr', disk })]
      : []),
  ];
}

function item(
  { row, t, open }: DiskMenuContext,
  id: string,
  label: string,
  reason: string,
  dialog: DiskDialogRequest,
): MenuItem {
  const disabledReason = row.disk === null ? t('disk.menu.systemDisk') : reason;
  return {
    id,
    label,
    isDisabled: disabledReason !== '',
    reason: disabledReason,
    onAction: () => open(dialog),
  };
}

/** Validates a command using the first free drive letter. */
function queryWithFreeLetter(
  commands: CommandRunner,
  commandFor: (letter: string) => Command,
): CommandResult {
  const free = listAvailableDriveLetters((letter) => commands.query(commandFor(letter)))[0] ?? 'Z';
  return commands.query(commandFor(free));
}
