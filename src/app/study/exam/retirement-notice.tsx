import { useTranslation } from 'react-i18next';
import { Card } from '../../shell/controls/card.tsx';
import './retirement-notice.css';

/** Says that the Microsoft exams can no longer be taken, and what the practice is still good for. */
export function RetirementNotice() {
  const { t } = useTranslation('study');
  return (
    <Card className="retirement-notice" role="note">
      <p>
        <strong>{t('retirement.exams')}</strong> {t('retirement.products')}
      </p>
      <p>{t('retirement.purpose')}</p>
    </Card>
  );
}
