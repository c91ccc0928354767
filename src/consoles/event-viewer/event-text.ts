import { describeWindowsEvent, explainWindowsEvent } from '#content';
import type { WindowsEvent } from '#domain/selectors';
import { t, translate } from '#i18n';

/** Returns an event's description, falling back to its ID and source if it has none. */
export function getEventDescription(event: WindowsEvent): string {
  const text = describeWindowsEvent(event, translate);
  if (text !== null) return text.description;
  return t('consoles-windows:viewer.details.generic', { id: event.eventId, source: event.source });
}

/** Returns the recommended action for an event, or an empty string if none is needed. */
export function getEventAdvice(event: Pick<WindowsEvent, 'source' | 'eventId' | 'params'>): string {
  return describeWindowsEvent(event, translate)?.advice ?? '';
}

/** Returns an explanation of the event and its causes. */
export function getEventMeaning(event: Pick<WindowsEvent, 'source' | 'eventId' | 'status'>): string {
  return explainWindowsEvent(event, translate);
}

/** Returns an event's short title, as listed in the event reference. */
export function getEventTitle(event: Pick<WindowsEvent, 'source' | 'eventId' | 'params'>): string {
  return describeWindowsEvent(event, translate)?.title ?? '';
}

/** Returns the text that the Find command searches. */
export function getSearchableText(event: WindowsEvent): string {
  return [event.source, event.eventId, getEventTitle(event), getEventDescription(event)].join(' ');
}
