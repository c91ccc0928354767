import { useTranslation } from 'react-i18next';
import { admissionRoutes } from '#api';
import { ApiPostButton } from '../controls/action-button.tsx';

interface AdmissionLockProps {
  readonly classId: string;
  readonly isLocked: boolean;
  /** Replaces the text that explains who can still join while admission is locked. */
  readonly lockedText?: string;
}

/** Shows and changes whether new names can join a course, class or exam session. */
export function AdmissionLock({ classId, isLocked, lockedText }: AdmissionLockProps) {
  const { t } = useTranslation('class');
  return (
    <section className="class-tools" aria-label={t('admission.title')} aria-live="polite">
      <ApiPostButton
        label={t(isLocked ? 'admission.unlock' : 'admission.lock')}
        call={admissionRoutes.setLock({ id: classId, body: { isLocked: !isLocked } })}
      />
      <span className="class-quiet">
        {isLocked ? (lockedText ?? t('admission.locked')) : t('admission.open')}
      </span>
    </section>
  );
}
