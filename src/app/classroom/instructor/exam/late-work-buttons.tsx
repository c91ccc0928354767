import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { ActionButton } from '../../../shell/controls/button.tsx';
import type { SendChange } from '../data/instructor-api.ts';

interface LateWorkButtonsProps {
  readonly seat: string;
  /** The candidate's name. */
  readonly name: string;
  readonly send: SendChange;
}

/** Lets the instructor decide whether a late submission counts. */
export function LateWorkButtons({ seat: id, name, send }: LateWorkButtonsProps) {
  const { t } = useTranslation('grading');
  return (
    <div className="app-row">
      <ActionButton
        size="small"
        kind="primary"
        aria-label={t('late.acceptFrom', { name })}
        onPress={() => void send(examRoutes.acceptLateWork({ id }))}
      >
        {t('late.accept')}
      </ActionButton>
      <ActionButton
        size="small"
        aria-label={t('late.declineFrom', { name })}
        onPress={() => void send(examRoutes.declineLateWork({ id }))}
      >
        {t('late.decline')}
      </ActionButton>
    </div>
  );
}
