import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import {
  ConsoleFrame,
  type ListColumn,
  ListView,
  type MenuEntry,
  MessageBox,
  StatusBar,
  useRetainedState,
} from '#ui';
import { ActionMenuBar, type AdditionalMenu } from '../shared/action-menu-bar.tsx';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { listConnectionsInBindingOrder } from './binding-order.ts';
import { BindingOrderDialog } from './binding-order-dialog.tsx';
import { type ConnectionRow, connectionRows, countLinkedConnections } from './connection-list.ts';
import { buildConnectionMenu, type ConnectionDialogKind, runDefaultMenuItem } from './connection-menu.ts';
import { ConnectionProperties } from './connection-properties.tsx';
import { ConnectionStatusDialog } from './connection-status.tsx';
import { RenameConnectionDialog } from './rename-connection.tsx';
import { findFailedRepairStep } from './repair.ts';
import { TeamingDialog } from './teaming.tsx';
import '../shared/windows-consoles.css';

type Row = ConnectionRow & { readonly id: string };
type OpenDialog =
  | { readonly kind: Exclude<ConnectionDialogKind, 'status'>; readonly id: string }
  | { readonly kind: 'bindings' | 'teaming' };

/** The Network Connections folder, which lists and configures a server's connections (W-28 to W-39). */
export function NetworkConnections({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session);
  const [selected, setSelected] = useRetainedState<string | null>('selected', null);
  // The Status dialog has separate state because it stays open behind the dialogs that it opens.
  const [status, setStatus] = useRetainedState<string | null>('status', null);
  const [dialog, setDialog] = useRetainedState<OpenDialog | null>('dialog', null);
  const computer = findNodeByName(world, node);
  const rows: readonly Row[] =
    computer === undefined ? [] : connectionRows(world, computer).map((row) => ({ ...row, id: row.nic.id }));
  const statusRow = rows.find(({ id }) => id === status);
  const actionsFor = (id: string | null): readonly MenuEntry[] =>
    buildConnectionMenu({
      row: rows.find((row) => row.id === id) ?? null,
      node,
      commands,
      t,
      open: (kind) => {
        if (id !== null) kind === 'status' ? setStatus(id) : setDialog({ kind, id });
      },
    });
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="file"
          label={t('common.file')}
          entries={actionsFor(selected)}
          others={[advancedMenu(t, rows.length === 0, (kind) => setDialog({ kind }))]}
        />
      }
      statusBar={
        <StatusBar
          parts={[
            t('common.objects', { count: rows.length }),
            t('network.statusBar.link', { connected: countLinkedConnections(rows), total: rows.length }),
          ]}
        />
      }
    >
      <ListView
        label={t('network.list', { node })}
        columns={columnsOf(t)}
        rows={rows}
        fitsColumns
        icon={(row) => ({ name: 'interface', state: statusBadges[row.status] })}
        selectedId={selected}
        onSelect={setSelected}
        onOpen={(id) => runDefaultMenuItem(actionsFor(id))}
        contextMenu={(id) => (id === null ? [] : actionsFor(id))}
        emptyText={t('network.empty')}
      />
      {statusRow === undefined ? null : (
        <ConnectionStatusDialog
          world={world}
          node={node}
          row={statusRow}
          onClose={() => setStatus(null)}
          onProperties={() => setDialog({ kind: 'properties', id: statusRow.id })}
          onRepair={() => setDialog({ kind: 'repair', id: statusRow.id })}
          onDisable={() => {
            setStatus(null);
            commands.submit({
              type: 'setConnectionEnabled',
              node,
              adapter: statusRow.adapter,
              enabled: false,
            });
          }}
        />
      )}
      {computer === undefined ? null : (
        <Dialogs
          world={world}
          dialog={dialog}
          rows={rows}
          bound={listConnectionsInBindingOrder(world, computer)}
          node={node}
          commands={commands}
          onClose={() => setDialog(null)}
        />
      )}
    </ConsoleFrame>
  );
}

/** The icon badge for each connection status. */
const statusBadges = {
  connected: undefined,
  disabled: 'paused',
  unplugged: 'offline',
  conflict: 'warning',
} as const;

type Translate = TFunction<'consoles-windows'>;

function advancedMenu(
  t: Translate,
  isDisabled: boolean,
  open: (kind: 'bindings' | 'teaming') => void,
): AdditionalMenu {
  const entry = (id: 'bindings' | 'teaming', label: string) => ({
    id,
    label,
    isDisabled,
    onAction: () => open(id),
  });
  const entries = [
    entry('bindings', t('network.menu.advancedSettings')),
    entry('teaming', t('network.menu.teaming')),
  ];
  return { id: 'advanced', label: t('network.menu.advanced'), entries };
}

interface DialogsProps extends ConsoleDialogProps {
  readonly world: World;
  readonly dialog: OpenDialog | null;
  readonly rows: readonly Row[];
  /** The connections in binding order. */
  readonly bound: readonly ConnectionRow[];
  readonly node: string;
}

function Dialogs(props: DialogsProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { world, dialog, rows, bound, node, commands, onClose } = props;
  if (dialog === null) return null;
  if (!('id' in dialog))
    return dialog.kind === 'bindings' ? (
      <BindingOrderDialog node={node} rows={bound} commands={commands} onClose={onClose} />
    ) : (
      <TeamingDialog node={node} rows={rows} commands={commands} onClose={onClose} />
    );
  const row = rows.find(({ id }) => id === dialog.id);
  if (row === undefined) return null;
  if (dialog.kind === 'repair') {
    const failure = findFailedRepairStep(world, row);
    return (
      <MessageBox
        kind={failure === null ? 'info' : 'warning'}
        title={t('network.repair.title', { name: row.nic.name })}
        onAnswer={onClose}
      >
        {t(`network.repair.${failure ?? 'done'}`)}
      </MessageBox>
    );
  }
  const computer = findNodeByName(world, node);
  if (dialog.kind === 'properties' && computer !== undefined)
    return <ConnectionProperties computer={computer} row={row} commands={commands} onClose={onClose} />;
  return <RenameConnectionDialog node={node} row={row} commands={commands} onClose={onClose} />;
}

function columnsOf(t: Translate): readonly ListColumn<Row>[] {
  return [
    { id: 'name', label: t('network.column.name'), text: (row) => row.nic.name, width: 190 },
    {
      id: 'status',
      label: t('network.column.status'),
      text: (row) => t(`network.status.${row.status}`),
      width: 170,
    },
    {
      id: 'address',
      label: t('network.column.address'),
      text: (row) => row.nic.address || t('network.automatic'),
      width: 110,
    },
    {
      id: 'device',
      label: t('network.column.device'),
      text: (row) => t(row.isTeam ? 'network.teamDevice' : 'network.device', { port: row.portLabel }),
    },
  ];
}
