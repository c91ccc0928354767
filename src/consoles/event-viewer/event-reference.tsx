import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { type EventReferenceId, listEventsInReferenceEntry } from '#content';
import { Button, Dialog } from '#ui';
import { adviceText, meaningText, titleText } from './event-text.ts';

export interface EventReferenceDialogProps {
  readonly id: EventReferenceId;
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
            <p>{titleText({ ...event, params: {} })}</p>
            <p>{meaningText(event)}</p>
            <p>{t('viewer.reference.advice', { advice: adviceText({ ...event, params: {} }) })}</p>
          </section>
        ))}
      </section>
    </Dialog>
  );
}
