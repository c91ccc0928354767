import type { TFunction } from 'i18next';
import type { CommandOf } from '#domain';
import { isSeparator, type MenuEntry } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import type { ConnectionRow } from './connection-list.ts';

export type ConnectionDialogKind = 'status' | 'repair' | 'rename' | 'properties';

export interface ConnectionMenuContext {
  /** The selected connection. If it is null, all items are disabled. */
  readonly row: ConnectionRow | null;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly t: TFunction<'consoles-windows'>;
  readonly open: (dialog: ConnectionDialogKind) => void;
}

/** The double-click action for each connection status. */
const defaults = {
  connected: 'status',
  conflict: 'status',
  disabled: 'enable',
  unplugged: 'properties',
} as const satisfies Record<ConnectionRow['status'], string>;

/** Runs the menu's default item if it is enabled, as a double-click does. */
export function runDefaultMenuItem(menu: readonly MenuEntry[]): void {
  for (const entry of menu)
    if (!isSeparator(entry) && entry.isDefault === true && entry.isDisabled !== true) entry.onAction?.();
}

/** Builds a connection's context menu. */
export function buildConnectionMenu({
  row,
  node,
  commands,
  t,
  open,
}: ConnectionMenuContext): readonly MenuEntry[] {
  const isDisabled = row?.status === 'disabled';
  const adapter = row?.adapter ?? '';
  const command: CommandOf<'setConnectionEnabled'> = {
    type: 'setConnectionEnabled',
    node,
    adapter,
    enabled: isDisabled,
  };
  const noSelectionReason = row === null ? t('network.menu.chooseFirst') : '';
  const isLinked = row?.status === 'connected' || row?.status === 'conflict';
  const unlinked = noSelectionReason === '' && !isLinked ? t('network.menu.notConnected') : noSelectionReason;
  const byDefault = row === null ? 'properties' : defaults[row.status];
  const entry = (id: ConnectionDialogKind, reason: string): MenuEntry => ({
    id,
    label: t(`network.menu.${id}`),
    ...(reason === '' ? {} : { isDisabled: true, reason }),
    ...(id === byDefault ? { isDefault: true } : {}),
    onAction: () => open(id),
  });
  const rejection = noSelectionReason || getRejectionMessage(commands.query(command));
  return [
    {
      id: 'enable',
      label: t(isDisabled ? 'network.menu.enable' : 'network.menu.disable'),
      ...(rejection === '' ? {} : { isDisabled: true, reason: rejection }),
      ...(byDefault === 'enable' ? { isDefault: true } : {}),
      onAction: () => commands.submit(command),
    },
    entry('status', unlinked),
    entry('repair', unlinked),
    { id: 'line', kind: 'separator' },
    entry('rename', noSelectionReason),
    { id: 'line2', kind: 'separator' },
    entry('properties', noSelectionReason),
  ];
}
