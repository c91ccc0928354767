import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName, getDiskSignature } from '#domain/selectors';
import { ConsoleFrame, type ListColumn, ListView, type MenuEntry, StatusBar, useRetainedState } from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { ChangeDriveLetterDialog } from './change-drive-letter-dialog.tsx';
import { DiskConfirmationBox, type DiskConfirmationKind } from './disk-confirmation-box.tsx';
import { type DiskFormatters, formatWholePercent, useDiskFormatters } from './disk-formatters.ts';
import { DiskGraphicalView } from './disk-graphical-view.tsx';
import { buildDiskMenu, type DiskDialogRequest } from './disk-menu.ts';
import { type DiskRow, listDiskRows, listUninitializedDisks, sumFreeSpaceMb } from './disk-rows.ts';
import { FormatDialog } from './format-dialog.tsx';
import { InitializeDiskWizard } from './initialize-disk-wizard.tsx';
import { PartitionWizard } from './partition-wizard.tsx';
import { volumeToPartitionFields } from './partition-wizard-model.ts';
import { UsbDriveLetterDialog } from './usb-drive-letter-dialog.tsx';
import '../shared/windows-consoles.css';

type Translate = TFunction<'consoles-windows'>;

/** Returns the latest world and re-renders when free space changes, because logs grow as time passes. */
function useWorldWithFreeSpace(session: ConsoleProps['session']): World {
  useWorldValue(session, sumFreeSpaceMb);
  return session.frame().world;
}

/** The Disk Management console, with a volume list above a graphical view of the disks (L-31 to L-44). */
export function DiskManagement({ session, node }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const world = useWorldWithFreeSpace(session);
  const texts = useDiskFormatters();
  const commands = useCommands(session);
  const computer = findNodeByName(world, node);
  const rows = computer === undefined ? [] : listDiskRows(world, computer);
  const uninitialized = listUninitializedDisks(rows);
  const offerInitialization = (): DiskDialogRequest | null =>
    uninitialized.length === 0 ? null : { kind: 'initialise', first: uninitialized.map((row) => row.number) };
  const [dialog, setDialog] = useRetainedState<DiskDialogRequest | null>('dialog', offerInitialization);
  const [selected, setSelected] = useRetainedState<number | null>('selected', null);
  const [message, setMessage] = useState('');
  const rescan = () => {
    setMessage(t('disk.rescanned', { count: rows.length }));
    setDialog(offerInitialization());
  };
  const menuFor = (number: number | null): readonly MenuEntry[] => {
    const row = rows.find((each) => each.number === number);
    return row === undefined ? [] : buildDiskMenu({ row, node, commands, t, open: setDialog });
  };
  const chosen = menuFor(selected);
  const volumes = rows
    .filter((row) => row.bar.kind === 'partition' || row.bar.kind === 'formatting')
    .map((row) => ({ ...row, id: String(row.number) }));
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          entries={[
            { id: 'rescan', label: t('disk.rescan'), onAction: rescan },
            ...(chosen.length === 0 ? [] : [{ id: 'line', kind: 'separator' } as const, ...chosen]),
          ]}
        />
      }
      statusBar={
        <StatusBar
          parts={[
            <span key="m" role="status">
              {message} <Signature row={rows.find(({ number }) => number === selected)} />
            </span>,
            <Legend key="l" hasDynamic={rows.some((row) => row.isDynamic)} />,
          ]}
        />
      }
    >
      <div className="k-disk-halves">
        <div className="k-disk-volumes">
          <ListView
            label={t('disk.volumes', { node })}
            rows={volumes}
            columns={volumeColumns(t, texts)}
            icon={() => ({ name: 'disk' })}
            selectedId={selected === null ? null : String(selected)}
            onSelect={(id) => setSelected(id === null ? null : Number(id))}
            contextMenu={(id) => menuFor(id === null ? null : Number(id))}
          />
        </div>
        <DiskGraphicalView
          label={t('disk.disks', { node })}
          rows={rows}
          selected={selected}
          onSelect={setSelected}
          menuFor={menuFor}
        />
        {rows.length > 1 ? null : <p className="k-hint">{t('disk.noShared', { node })}</p>}
      </div>
      <Dialogs dialog={dialog} rows={rows} node={node} commands={commands} onClose={() => setDialog(null)} />
    </ConsoleFrame>
  );
}

interface DialogsProps extends ConsoleDialogProps {
  readonly dialog: DiskDialogRequest | null;
  readonly rows: readonly DiskRow[];
  readonly node: string;
}

function Dialogs({ dialog, rows, node, commands, onClose }: DialogsProps): ReactNode {
  const texts = useDiskFormatters();
  if (dialog === null) return null;
  if (dialog.kind === 'initialise') {
    const uninitialized = listUninitializedDisks(rows);
    return (
      <InitializeDiskWizard
        node={node}
        rows={uninitialized}
        first={dialog.first}
        commands={commands}
        onClose={onClose}
      />
    );
  }
  const row = rows.find((each) => each.number === dialog.disk);
  if (row === undefined) return null;
  if (row.usbDrive !== undefined) {
    const usb = { node, drive: row.usbDrive, volume: texts.volume(row) };
    return <UsbDriveLetterDialog {...usb} commands={commands} onClose={onClose} />;
  }
  if (dialog.kind === 'partition') {
    return (
      <PartitionWizard
        node={node}
        disk={row.number}
        isDynamic={row.isDynamic}
        sizeMb={row.sizeMb}
        commands={commands}
        onClose={onClose}
      />
    );
  }
  if (isConfirmation(dialog.kind)) {
    return (
      <DiskConfirmationBox action={dialog.kind} row={row} node={node} commands={commands} onClose={onClose} />
    );
  }
  if (row.bar.kind !== 'partition') return null;
  if (dialog.kind === 'format') {
    const volume = volumeToPartitionFields(node, row.number, row.bar);
    return <FormatDialog volume={volume} place={row.bar.place} commands={commands} onClose={onClose} />;
  }
  return (
    <ChangeDriveLetterDialog
      node={node}
      disk={row.number}
      bar={row.bar}
      commands={commands}
      onClose={onClose}
    />
  );
}

const confirmationKinds: readonly string[] = ['delete', 'basic', 'dynamic', 'mbr'];
const isConfirmation = (kind: DiskDialogRequest['kind']): kind is DiskConfirmationKind =>
  confirmationKinds.includes(kind);

function volumeColumns(t: Translate, texts: DiskFormatters): readonly ListColumn<DiskRow>[] {
  return [
    { id: 'volume', label: t('disk.column.volume'), text: texts.volume, width: 150 },
    { id: 'layout', label: t('disk.column.layout'), text: texts.layout, width: 80 },
    { id: 'type', label: t('disk.column.type'), text: texts.type, width: 80 },
    {
      id: 'fileSystem',
      label: t('disk.column.fileSystem'),
      text: ({ bar }) => (bar.kind === 'partition' ? bar.fileSystem : ''),
      width: 100,
    },
    { id: 'status', label: t('disk.column.status'), text: texts.status, width: 120 },
    {
      id: 'capacity',
      label: t('disk.column.capacity'),
      text: ({ sizeMb }) => texts.size(sizeMb),
      sortBy: ({ sizeMb }) => sizeMb,
      align: 'end',
      width: 90,
    },
    {
      id: 'free',
      label: t('disk.column.free'),
      text: (row) => texts.size(row.freeMb),
      sortBy: (row) => row.freeMb,
      align: 'end',
      width: 90,
    },
    {
      id: 'freeShare',
      label: t('disk.column.freeShare'),
      text: (row) => formatWholePercent(row.freeMb / row.sizeMb),
      sortBy: (row) => row.freeMb / row.sizeMb,
      align: 'end',
    },
  ];
}

/** The selected disk's signature, by which the cluster identifies it (H-28). */
function Signature({ row }: { row: DiskRow | undefined }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  if (row?.disk == null || row.status !== 'online') return null;
  return <span>{t('disk.signature', { signature: getDiskSignature(row.disk) })}</span>;
}

/** The color legend. Simple volumes are listed only if there is a dynamic disk. */
function Legend({ hasDynamic }: { hasDynamic: boolean }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <ul className="k-legend" aria-label={t('disk.legend.label')}>
      <li>
        <span className="k-swatch" data-kind="unallocated" aria-hidden="true" />
        {t('disk.legend.unallocated')}
      </li>
      <li>
        <span className="k-swatch" data-kind="partition" aria-hidden="true" />
        {t('disk.legend.primary')}
      </li>
      {hasDynamic ? (
        <li>
          <span className="k-swatch" data-kind="simple" aria-hidden="true" />
          {t('disk.legend.simple')}
        </li>
      ) : null}
    </ul>
  );
}
