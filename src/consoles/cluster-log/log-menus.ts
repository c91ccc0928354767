import type { TFunction } from 'i18next';
import type { MenuEntry, MenuItem, WindowShortcuts } from '#ui';
import type { Direction } from '../shared/find-next-match.ts';
import { logComponents } from './log-lines.ts';
import type { ClusterLogState } from './use-cluster-log.ts';

export type LogTranslator = TFunction<'cluster-log'>;

/** The state and actions available to menu items and keyboard shortcuts. */
export interface LogMenuContext {
  readonly log: ClusterLogState;
  readonly close: () => void;
  readonly openFind: () => void;
  /** Opens the Go To dialog. */
  readonly openGoTo: () => void;
  /** Repeats the last search, or opens the Find dialog if there has been none. */
  readonly findAgain: (direction: Direction) => void;
  readonly copy: () => void;
}

/** Builds the File, Edit and View menus. */
export function buildLogMenus(t: LogTranslator, actions: LogMenuContext): readonly MenuItem[] {
  const menu = (id: 'file' | 'edit' | 'view', children: readonly MenuEntry[]): MenuItem => {
    const label = t(`window.${id}`);
    return { id, label, accessKey: label.charAt(0), children };
  };
  return [
    menu('file', [{ id: 'exit', label: t('window.exit'), onAction: actions.close }]),
    menu('edit', editItems(t, actions)),
    menu('view', viewItems(t, actions.log)),
  ];
}

/** Returns the keyboard shortcuts that apply to the whole window. */
export function buildLogShortcuts({
  log,
  openFind,
  openGoTo,
  findAgain,
  copy,
}: LogMenuContext): WindowShortcuts {
  return [
    { key: 'Control+f', onPress: openFind },
    { key: 'F3', onPress: () => findAgain('next') },
    { key: 'Shift+F3', onPress: () => findAgain('previous') },
    ...(log.shown.length === 0 ? [] : [{ key: 'Control+g', onPress: openGoTo }]),
    ...(log.selected === null ? [] : [{ key: 'Control+c', onPress: copy }]),
  ];
}

function editItems(
  t: LogTranslator,
  { log, openFind, openGoTo, findAgain, copy }: LogMenuContext,
): readonly MenuEntry[] {
  const disabledIfEmpty = log.shown.length === 0 ? { isDisabled: true, reason: t('window.noLines') } : {};
  const disabledIfUnselected = log.selected === null ? { isDisabled: true, reason: t('window.noLine') } : {};
  return [
    {
      id: 'copy',
      label: t('window.copy'),
      shortcut: t('window.keyCopy'),
      ...disabledIfUnselected,
      onAction: copy,
    },
    { id: 'line', kind: 'separator' },
    { id: 'find', label: t('window.find'), shortcut: t('window.keyFind'), onAction: openFind },
    {
      id: 'findNext',
      label: t('window.findNext'),
      shortcut: 'F3',
      onAction: () => findAgain('next'),
    },
    {
      id: 'goTo',
      label: t('window.goTo'),
      shortcut: t('window.keyGoTo'),
      ...disabledIfEmpty,
      onAction: openGoTo,
    },
  ];
}

function viewItems(t: LogTranslator, log: ClusterLogState): readonly MenuEntry[] {
  const { filter, setFilter } = log;
  const componentItem = (component: (typeof logComponents)[number] | null): MenuEntry => ({
    id: component ?? 'all',
    label: component === null ? t('window.all') : t(`componentName.${component}`),
    isChecked: filter.component === component,
    onAction: () => setFilter({ ...filter, component }),
  });
  return [
    {
      id: 'wrap',
      label: t('window.wrap'),
      isChecked: log.wraps,
      onAction: () => log.setWraps(!log.wraps),
    },
    { id: 'line', kind: 'separator' },
    {
      id: 'problems',
      label: t('window.problems'),
      isChecked: filter.problemsOnly,
      onAction: () => setFilter({ ...filter, problemsOnly: !filter.problemsOnly }),
    },
    {
      id: 'component',
      label: t('window.component'),
      children: [
        componentItem(null),
        { id: 'line2', kind: 'separator' },
        ...logComponents.map(componentItem),
      ],
    },
  ];
}
