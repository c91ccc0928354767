import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import { translate } from '#i18n';
import { ActionButton } from '../../../shell/controls/button.tsx';
import type { DeviceSectionProps } from './section-props.ts';

/** Lists a server's expansion slots and the cards installed in them. */
export function SlotList({ device, onSet }: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const slots = Array.from({ length: device.slots ?? 0 }, (_, index) => index + 1);
  return (
    <section className="parts-section" aria-labelledby="slots-title">
      <h3 id="slots-title">{t('parts.slotsTitle')}</h3>
      <ul className="parts-rows">
        {slots.map((slot) => {
          const fitted = device.cards?.find((card) => card.slot === slot);
          return (
            <li key={slot}>
              <span>
                {t('parts.slotLine', {
                  slot,
                  card:
                    fitted === undefined
                      ? t('parts.slotFree')
                      : localizeEnumValue('card', fitted.card, translate),
                })}
              </span>
              {fitted !== undefined && (
                <ActionButton
                  size="small"
                  aria-label={t('parts.takeOutNamed', { slot })}
                  onPress={() => onSet({ type: 'removeCard', device: device.name, slot })}
                >
                  {t('parts.takeOut')}
                </ActionButton>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
