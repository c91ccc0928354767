import type { TFunction } from 'i18next';
import { formatWindowsEventLevel } from '#content';
import type { WindowsEvent } from '#domain/selectors';
import { currentLanguage, formatClock, translate } from '#i18n';
import type { ListColumn } from '#ui';
import { formatDate } from '../shared/calendar.ts';

/** The translation function for the Windows consoles' namespace. */
export type WindowsTranslator = TFunction<'consoles-windows'>;

export function buildEventColumns(
  t: WindowsTranslator,
  startsAtMs: number,
  node: string,
  domain: string,
): readonly ListColumn<WindowsEvent>[] {
  const { tag } = currentLanguage();
  return [
    {
      id: 'type',
      label: t('viewer.column.type'),
      text: (event) => formatWindowsEventLevel(event.level, translate),
      width: 112,
    },
    {
      id: 'date',
      label: t('viewer.column.date'),
      text: (event) => formatDate(startsAtMs, event.at, tag),
      sortBy: getEventTimeSortKey,
      width: 76,
    },
    {
      id: 'time',
      label: t('viewer.column.time'),
      text: (event) => formatClock(startsAtMs + event.at),
      sortBy: getEventTimeSortKey,
      width: 70,
    },
    { id: 'source', label: t('viewer.column.source'), text: (event) => event.source, width: 110 },
    {
      id: 'category',
      label: t('viewer.column.category'),
      text: (event) => formatEventCategory(t, event),
      width: 78,
    },
    {
      id: 'event',
      label: t('viewer.column.event'),
      text: (event) => String(event.eventId),
      sortBy: (event) => event.eventId,
      width: 60,
    },
    {
      id: 'user',
      label: t('viewer.column.user'),
      text: (event) => formatEventUser(t, event, domain),
      width: 100,
    },
    { id: 'computer', label: t('viewer.column.computer'), text: () => node },
  ];
}

/** Returns the columns of a log. A narrow list puts the event ID before the source, so that it stays in view. */
export function arrangeEventColumns(
  columns: readonly ListColumn<WindowsEvent>[],
  log: WindowsEvent['log'],
  isWide: boolean,
): readonly ListColumn<WindowsEvent>[] {
  // Only Security events name a user. The other logs need the space for their longer source names.
  const shown = columns.filter(({ id }) => id !== 'user' || log === 'Security');
  if (isWide) return shown;
  const isLeading = ({ id }: ListColumn<WindowsEvent>) => ['type', 'date', 'time', 'event'].includes(id);
  return shown.toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a)));
}

/**
 * Formats the User column, which only Security events fill in. Local accounts already have a computer prefix.
 */
export function formatEventUser(t: WindowsTranslator, { log, params }: WindowsEvent, domain: string): string {
  const account = log === 'Security' ? String(params['account'] ?? '') : '';
  if (account === '') return t('viewer.noUser');
  return account.includes('\\') ? account : `${domain}\\${account}`;
}

/** Formats the Category column, which only Security events fill in. */
export function formatEventCategory(t: WindowsTranslator, { log }: WindowsEvent): string {
  return t(log === 'Security' ? 'viewer.logonCategory' : 'viewer.noCategory');
}

/** An upper bound on the event sequence numbers in a run. */
const MAX_EVENTS = 1_000_000;

/** Returns a key that sorts events by time, using the sequence number to break ties. */
export function getEventTimeSortKey({ at, id }: Pick<WindowsEvent, 'at' | 'id'>): number {
  return at + Number.parseInt(id, 10) / MAX_EVENTS;
}
