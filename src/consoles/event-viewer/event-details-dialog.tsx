import { type ReactNode, use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findWindowsEventFactId, formatWindowsEventLevel } from '#content';
import type { WindowsEvent } from '#domain/selectors';
import { currentLanguage, formatClock, translate } from '#i18n';
import type { Session } from '#session';
import { Button, Dialog, TextField } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import type { Direction } from '../shared/find-next-match.ts';
import { type HelpTopicRef, OpenHelpContext, useRegisterHelpTopic } from '../shared/help.ts';
import { PinButton } from '../shared/pin-button.tsx';
import { type LabelValuePairs, PropertyList } from '../shared/property-list.tsx';
import { formatEventCategory, formatEventUser } from './event-columns.ts';
import { EventReferenceDialog } from './event-reference.tsx';
import { findAdjacentEvent } from './event-rows.ts';
import { getEventDescription, getEventMeaning } from './event-text.ts';

export interface EventDetailsDialogProps {
  readonly session: Session;
  readonly event: WindowsEvent;
  /** The events in display order, used by the Previous and Next buttons. */
  readonly events: readonly WindowsEvent[];
  readonly node: string;
  /** The domain's NetBIOS name, used as a prefix for account names. */
  readonly domain: string;
  readonly startsAtMs: number;
  readonly onShow: (event: WindowsEvent) => void;
  readonly onClose: () => void;
}

/** Shows an event's description and meaning, with links to adjacent events and the event reference. */
export function EventDetailsDialog(props: EventDetailsDialogProps): ReactNode {
  const { session, node, event, onClose } = props;
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [isReference, setReference] = useState(false);
  const reference = findWindowsEventFactId(event.source, event.eventId);
  const meaning = getEventMeaning(event);
  return (
    <Dialog
      title={t('viewer.details.title')}
      width={30}
      onClose={onClose}
      onSubmit={onClose}
      buttons={
        <>
          <Button type="submit" isDefault>
            {t('ui:button.ok')}
          </Button>
          <PinButton session={session} evidence={{ source: 'event', node, at: event.at, id: event.id }} />
          <EventHelp event={event} />
        </>
      }
    >
      <div className="k-stack">
        <div className="k-event">
          <EventProperties {...props} />
          <div className="k-arrows">
            <Arrow {...props} direction="previous" />
            <Arrow {...props} direction="next" />
          </div>
        </div>
        <TextField
          label={t('viewer.details.description')}
          value={getEventDescription(event)}
          rows={4}
          isReadOnly
        />
        {meaning === '' ? null : (
          <TextField label={t('viewer.details.meaning')} value={meaning} rows={5} isReadOnly />
        )}
        {reference === null ? null : (
          <p className="k-status k-event-link">
            {t('viewer.details.reference')}{' '}
            <Button
              className="is-link"
              label={t('viewer.details.openReference', { id: reference })}
              onPress={() => setReference(true)}
            >
              {reference}
            </Button>
          </p>
        )}
      </div>
      {isReference && reference !== null ? (
        <EventReferenceDialog id={reference} onClose={() => setReference(false)} />
      ) : null}
    </Dialog>
  );
}

function EventHelp({ event }: { readonly event: WindowsEvent }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const open = use(OpenHelpContext);
  const topic: HelpTopicRef = { kind: 'event', id: `${event.source} ${event.eventId}` };
  useRegisterHelpTopic('event-viewer', topic);
  return open && <Button onPress={() => open(topic)}>{t('viewer.details.help')}</Button>;
}

function EventProperties({ event, node, domain, startsAtMs }: EventDetailsDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const facts: LabelValuePairs = [
    [t('viewer.column.date'), formatDate(startsAtMs, event.at, currentLanguage().tag)],
    [t('viewer.column.source'), event.source],
    [t('viewer.column.time'), formatClock(startsAtMs + event.at)],
    [t('viewer.column.category'), formatEventCategory(t, event)],
    [t('viewer.column.type'), formatWindowsEventLevel(event.level, translate)],
    [t('viewer.column.event'), String(event.eventId)],
    [t('viewer.column.user'), formatEventUser(t, event, domain)],
    [t('viewer.column.computer'), node],
  ];
  return <PropertyList className="k-facts" entries={facts} />;
}

const arrowSymbols = { previous: '▲', next: '▼' } as const;

function Arrow({
  event,
  events,
  onShow,
  direction,
}: EventDetailsDialogProps & { direction: Direction }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const adjacent = findAdjacentEvent(events, event.id, direction);
  return (
    <Button
      label={t(`viewer.details.${direction}`)}
      isDisabled={adjacent === null}
      keepsFocus
      onPress={() => adjacent !== null && onShow(adjacent)}
    >
      {arrowSymbols[direction]}
    </Button>
  );
}
