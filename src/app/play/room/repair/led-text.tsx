import { useTranslation } from 'react-i18next';
import type { PartLed } from '#domain/selectors';
import './repair.css';

/** Says what an LED shows, and leaves its meaning to the trainee. */
export function LedText({ led }: { readonly led: PartLed }) {
  const { t } = useTranslation('room');
  return (
    <span className="led-text" data-led={led}>
      {t('repair.ledShows', { led: t(`repair.led.${led}`) })}
    </span>
  );
}
