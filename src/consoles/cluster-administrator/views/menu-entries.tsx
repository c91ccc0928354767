import type { MenuEntry } from '#ui';
import { getRejectionMessage } from '../../shared/reason-text.ts';
import type { MenuAction, MenuItemModel } from '../model/menu.ts';
import type { ClusterAdminTranslator } from './texts.ts';

/** Translates menu item models into UI menu entries. Rejected commands are disabled and show the reason. */
export function toMenuEntries(
  items: readonly MenuItemModel[],
  t: ClusterAdminTranslator,
  run: (action: MenuAction) => void,
): readonly MenuEntry[] {
  return items.map((item, index): MenuEntry => {
    if (item.kind === 'line') return { id: `line${index}`, kind: 'separator' };
    const label = 'key' in item.label ? t(`menu.${item.label.key}`) : item.label.text;
    if (item.kind === 'submenu') {
      if (item.items.length === 0) return { id: item.id, label, isDisabled: true, reason: t('menu.nothing') };
      return { id: item.id, label, children: toMenuEntries(item.items, t, run) };
    }
    const { result } = item;
    return {
      id: item.id,
      label,
      ...(item.isDefault === true ? { isDefault: true } : {}),
      ...(result.ok ? {} : { isDisabled: true, reason: getRejectionMessage(result) }),
      onAction: () => run(item.action),
    };
  });
}
