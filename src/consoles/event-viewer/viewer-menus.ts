import type { MenuEntry, MenuItem, ToolBarItem, WindowShortcuts } from '#ui';
import { assignMenuAccessKeys } from '../shared/access-keys.ts';
import type { Direction } from '../shared/find-next-match.ts';
import type { WindowsTranslator } from './event-columns.ts';
import { emptyEventFilter, isFilterActive } from './event-filter.ts';
import { findAdjacentEvent } from './event-rows.ts';
import { type EventViewerState, NEWEST_FIRST, OLDEST_FIRST } from './use-event-log.ts';

export type ViewerDialogId = 'filter' | 'find' | 'details';

/** The state and actions available to menu items, toolbar buttons and keyboard shortcuts. */
export interface ViewerMenuContext {
  readonly log: EventViewerState;
  readonly close: () => void;
  readonly refresh: () => void;
  readonly open: (dialog: ViewerDialogId) => void;
  /** Repeats the last search, or opens the Find dialog if there has been none. */
  readonly findAgain: (direction: Direction) => void;
}

/** Builds the Properties menu item, which opens the selected event. */
export function buildPropertiesMenuItem(
  t: WindowsTranslator,
  canOpen: boolean,
  onAction: () => void,
): MenuEntry {
  return {
    id: 'properties',
    label: t('viewer.menu.properties'),
    isDefault: true,
    isDisabled: !canOpen,
    ...(canOpen ? {} : { reason: t('viewer.menu.selectEvent') }),
    onAction,
  };
}

/** Builds the Action and View menus. */
export function buildViewerMenus(t: WindowsTranslator, actions: ViewerMenuContext): readonly MenuItem[] {
  const { log, open, close, refresh } = actions;
  const [action, view] = assignMenuAccessKeys([t('common.action'), t('common.view')]);
  return [
    {
      id: 'action',
      label: t('common.action'),
      accessKey: action ?? '',
      children: [
        buildPropertiesMenuItem(t, canOpen(log), () => open('details')),
        { id: 'line', kind: 'separator' },
        { id: 'refresh', label: t('common.refresh'), shortcut: 'F5', onAction: refresh },
        { id: 'line2', kind: 'separator' },
        { id: 'exit', label: t('common.exit'), onAction: close },
      ],
    },
    {
      id: 'view',
      label: t('common.view'),
      accessKey: view ?? '',
      children: viewItems(t, actions),
    },
  ];
}

/** Builds toolbar buttons for the most common commands. */
export function buildViewerToolbar(t: WindowsTranslator, actions: ViewerMenuContext): readonly ToolBarItem[] {
  const { log, open } = actions;
  const reason = getNoLogReason(t, log);
  const isDisabled = reason !== undefined;
  const step = (direction: Direction): ToolBarItem => ({
    id: direction,
    label: t(`viewer.details.${direction}`),
    icon: direction === 'previous' ? 'raise' : 'down',
    isDisabled: log.selected === null || findAdjacentEvent(log.shown, log.selected, direction) === null,
    onPress: () => selectAdjacent(log, direction),
  });
  return [
    {
      id: 'properties',
      label: t('viewer.menu.properties'),
      icon: 'properties',
      isDisabled: !canOpen(log),
      reason: canOpen(log) ? undefined : t('viewer.menu.selectEvent'),
      onPress: () => open('details'),
    },
    { id: 'line', kind: 'separator' },
    {
      id: 'filter',
      label: t('viewer.menu.filter'),
      icon: 'filter',
      isDisabled,
      reason,
      onPress: () => open('filter'),
    },
    {
      id: 'find',
      label: t('viewer.menu.find'),
      icon: 'search',
      isDisabled,
      reason,
      onPress: () => open('find'),
    },
    { id: 'line2', kind: 'separator' },
    step('previous'),
    step('next'),
  ];
}

/** Returns the keyboard shortcuts that apply to the whole window. */
export function buildViewerShortcuts(actions: ViewerMenuContext): WindowShortcuts {
  const { log, open, findAgain } = actions;
  if (log.place === 'root') return [];
  return [
    { key: 'Control+f', onPress: () => open('find') },
    { key: 'Control+l', onPress: () => open('filter') },
    { key: 'F3', onPress: () => findAgain('next') },
    { key: 'Shift+F3', onPress: () => findAgain('previous') },
  ];
}

function viewItems(t: WindowsTranslator, actions: ViewerMenuContext): readonly MenuEntry[] {
  const { log, open, findAgain } = actions;
  const reason = getNoLogReason(t, log);
  const disabled = reason === undefined ? {} : { isDisabled: true, reason };
  const clear = isFilterActive(log.filter) ? {} : { isDisabled: true, reason: t('viewer.menu.noFilter') };
  const order = (id: 'newest' | 'oldest', sort: typeof NEWEST_FIRST): MenuEntry => ({
    id,
    label: t(`viewer.menu.${id}`),
    isChecked: log.sort.column === sort.column && log.sort.direction === sort.direction,
    onAction: () => log.setSort(sort),
  });
  return [
    {
      id: 'filter',
      label: t('viewer.menu.filter'),
      shortcut: t('viewer.key.filter'),
      ...disabled,
      onAction: () => open('filter'),
    },
    {
      id: 'clear',
      label: t('viewer.filter.clear'),
      ...clear,
      onAction: () => log.setFilter(emptyEventFilter),
    },
    { id: 'line', kind: 'separator' },
    order('newest', NEWEST_FIRST),
    order('oldest', OLDEST_FIRST),
    { id: 'line2', kind: 'separator' },
    {
      id: 'find',
      label: t('viewer.menu.find'),
      shortcut: t('viewer.key.find'),
      ...disabled,
      onAction: () => open('find'),
    },
    {
      id: 'findNext',
      label: t('viewer.menu.findNext'),
      shortcut: 'F3',
      ...disabled,
      onAction: () => findAgain('next'),
    },
    {
      id: 'findPrevious',
      label: t('viewer.menu.findPrevious'),
      shortcut: t('viewer.key.findPrevious'),
      ...disabled,
      onAction: () => findAgain('previous'),
    },
  ];
}

/** Returns the reason to disable a command if no log is selected. */
function getNoLogReason(t: WindowsTranslator, log: EventViewerState): string | undefined {
  return log.place === 'root' ? t('viewer.menu.selectLog') : undefined;
}

function canOpen(log: EventViewerState): boolean {
  return log.shown.some((event) => event.id === log.selected);
}

function selectAdjacent(log: EventViewerState, direction: Direction): void {
  const adjacent = log.selected === null ? null : findAdjacentEvent(log.shown, log.selected, direction);
  if (adjacent !== null) log.select(adjacent.id);
}
