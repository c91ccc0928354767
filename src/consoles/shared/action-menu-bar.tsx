import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MenuBar, type MenuEntry, useCloseWindow, useRefreshFlash } from '#ui';
import { assignMenuAccessKeys } from './access-keys.ts';

export interface ActionMenuBarProps {
  /** The ID and label of the first menu, if it is not the Action menu. */
  readonly id?: string;
  readonly label?: string;
  readonly exitLabel?: string;
  /** The commands for the current selection. Refresh and Exit are appended after separators. */
  readonly entries: readonly MenuEntry[];
  /** Additional menus to the right of the Action menu. */
  readonly others?: readonly AdditionalMenu[];
}

export interface AdditionalMenu {
  readonly id: string;
  readonly label: string;
  readonly entries: readonly MenuEntry[];
}

/** A console's menu bar: a first menu (usually Action) that ends with Refresh and Exit, and any others. */
export function ActionMenuBar(props: ActionMenuBarProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const {
    id = 'action',
    label = t('common.action'),
    exitLabel = t('common.exit'),
    entries,
    others = [],
  } = props;
  const close = useCloseWindow();
  const refresh = useRefreshFlash();
  const [key, ...otherKeys] = assignMenuAccessKeys([label, ...others.map((menu) => menu.label)]);
  return (
    <MenuBar
      menus={[
        {
          id,
          label,
          ...(key === undefined ? {} : { accessKey: key }),
          children: [
            ...entries,
            { id: 'line-refresh', kind: 'separator' },
            { id: 'refresh', label: t('common.refresh'), shortcut: 'F5', onAction: refresh },
            { id: 'line-exit', kind: 'separator' },
            { id: 'exit', label: exitLabel, onAction: close },
          ],
        },
        ...others.map((menu, index) => ({
          id: menu.id,
          label: menu.label,
          accessKey: otherKeys[index] ?? '',
          children: menu.entries,
        })),
      ]}
    />
  );
}
