import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { listEventsInReferenceEntry, type WindowsEventFactId } from '#content';
import { Button, Dialog } from '#ui';
import { getEventAdvice, getEventMeaning, getEventTitle } from './event-text.ts';

export interface EventReferenceDialogProps {
  readonly id: WindowsEventFactId;
  readonly onClose: () => void;
}

/** Shows an event reference entry, with the general meaning and advice for each event that it covers. */
export function EventReferenceDialog({ id, onClose }: EventReferenceDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  return (
    <Dialog
      title={t('viewer.reference.title', { id })}
      width={30}
      onClose={onClose}
      onSubmit={onClose}
      buttons={
        <Button type="submit" isDefault>
          {t('ui:button.close')}
        </Button>
      }
    >
      <section
        className="k-reference c-sunken"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll
        tabIndex={0}
        aria-label={t('viewer.reference.title', { id })}
      >
        {listEventsInReferenceEntry(id).map((event) => (
          <section key={event.key}>
            <p className="k-reference-title">
              {t('viewer.reference.event', { id: event.eventId, source: event.source })}
            </p>
            <p>{getEventTitle({ ...event, params: {} })}</p>
            <p>{getEventMeaning(event)}</p>
            <p>{t('viewer.reference.advice', { advice: getEventAdvice({ ...event, params: {} }) })}</p>
          </section>
        ))}
      </section>
    </Dialog>
  );
}
