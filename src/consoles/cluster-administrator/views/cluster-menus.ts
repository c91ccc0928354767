import type { MenuItem, ToolBarItem } from '#ui';
import { getRejectionMessage } from '../../shared/reason-text.ts';
import type { DialogRequest } from '../dialog-request.ts';
import type { MenuAction, MenuItemModel } from '../model/menu.ts';
import { toMenuEntries } from './menu-entries.tsx';
import type { ClusterAdminTranslator } from './texts.ts';

/** The toggles on the View menu. */
export interface BarVisibility {
  readonly toolBar: boolean;
  readonly statusBar: boolean;
}

/** The state and callbacks that the menu bar and toolbar need. */
export interface ClusterMenuBarContext {
  readonly t: ClusterAdminTranslator;
  /** The menu items for the selected object. */
  readonly items: readonly MenuItemModel[];
  readonly run: (action: MenuAction) => void;
  readonly isConnected: boolean;
  readonly setDialog: (dialog: DialogRequest | null) => void;
  readonly shown: BarVisibility;
  readonly setShown: (shown: BarVisibility) => void;
  readonly disconnect: () => void;
  readonly refresh: () => void;
  readonly exit: () => void;
}

/** Builds the File and View menus. */
export function buildClusterMenuBar(context: ClusterMenuBarContext): readonly MenuItem[] {
  const { t, items, run, isConnected, setDialog, shown, setShown } = context;
  const objectItems = toMenuEntries(items, t, run);
  return [
    {
      id: 'file',
      label: t('menu.file'),
      accessKey: t('menu.fileKey'),
      children: [
        ...objectItems,
        ...(objectItems.length > 0 ? [{ id: 'fileLine', kind: 'separator' as const }] : []),
        {
          id: 'openConnection',
          label: t('menu.openConnection'),
          onAction: () => setDialog({ kind: 'openConnection' }),
        },
        {
          id: 'closeConnection',
          label: t('menu.closeConnection'),
          ...(isConnected ? {} : { isDisabled: true, reason: t('status.notConnected') }),
          onAction: context.disconnect,
        },
        { id: 'exitLine', kind: 'separator' },
        { id: 'exit', label: t('menu.exit'), onAction: context.exit },
      ],
    },
    {
      id: 'view',
      label: t('menu.view'),
      accessKey: t('menu.viewKey'),
      children: [
        {
          id: 'toolBar',
          label: t('menu.toolBar'),
          isChecked: shown.toolBar,
          onAction: () => setShown({ ...shown, toolBar: !shown.toolBar }),
        },
        {
          id: 'statusBar',
          label: t('menu.statusBar'),
          isChecked: shown.statusBar,
          onAction: () => setShown({ ...shown, statusBar: !shown.statusBar }),
        },
        { id: 'viewLine', kind: 'separator' },
        { id: 'refresh', label: t('menu.refresh'), shortcut: 'F5', onAction: context.refresh },
      ],
    },
  ];
}

export function buildClusterToolbar(context: ClusterMenuBarContext): readonly ToolBarItem[] {
  const { t, items, run, setDialog } = context;
  const tool = (id: string, icon: 'up' | 'offline' | 'properties') => {
    const item = items.find((each) => each.kind === 'action' && each.id === id);
    const isAction = item?.kind === 'action';
    const reason = isAction ? getRejectionMessage(item.result) : t('menu.notForSelection');
    return {
      id,
      label: t(`menu.${id as 'bringOnline' | 'takeOffline' | 'properties'}`),
      icon: icon === 'offline' ? ('shutdown' as const) : icon,
      isDisabled: !isAction || !item.result.ok,
      reason,
      onPress: () => isAction && run(item.action),
    };
  };
  return [
    {
      id: 'openConnection',
      label: t('menu.openConnection'),
      icon: 'cluster',
      onPress: () => setDialog({ kind: 'openConnection' }),
    },
    { id: 'line', kind: 'separator' },
    tool('bringOnline', 'up'),
    tool('takeOffline', 'offline'),
    { id: 'line2', kind: 'separator' },
    tool('properties', 'properties'),
  ];
}
