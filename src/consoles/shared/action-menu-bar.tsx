import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MenuBar, type MenuEntry, useCloseWindow, useRefresh } from '#ui';
import { accessKeys } from './access-keys.ts';

export interface ActionMenuBarProps {
  readonly id: string;
  readonly label: string;
  readonly exitLabel: string;
  /** What can be done to what is chosen; Refresh and Exit follow below lines. */
  readonly entries: readonly MenuEntry[];
  /** Menus to the right of it. */
  readonly others?: readonly OtherMenu[];
}

/** A menu beside the deeds. */
export interface OtherMenu {
  readonly id: string;
  readonly label: string;
  readonly entries: readonly MenuEntry[];
}

/** The menu bar of a console with one menu of deeds, Refresh and Exit, and what few menus stand beside it. */
export function ActionMenuBar({ id, label, exitLabel, entries, others = [] }: ActionMenuBarProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const close = useCloseWindow();
  const refresh = useRefresh();
  const [key, ...otherKeys] = accessKeys([label, ...others.map((menu) => menu.label)]);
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
