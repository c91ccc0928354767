import { useTranslation } from 'react-i18next';
import { classRoutes, deskRoutes } from '#api';
import { ApiPostButton } from './action-button.tsx';

interface AdmissionProps {
  readonly classId: string;
  readonly isLocked: boolean;
  /** Replaces the text that explains who can still join while admission is locked. */
  readonly lockedText?: string;
  readonly seats: readonly { readonly id: string; readonly name: string; readonly isAskedFor: boolean }[];
}

/** Controls who can join a class or exam session: the admission lock, and requests to take over a seat. */
export function AdmissionControls({ classId, isLocked, lockedText, seats }: AdmissionProps) {
  const { t } = useTranslation('class');
  return (
    <section aria-label={t('admission.title')} aria-live="polite">
      <div className="class-tools">
        <ApiPostButton
          label={t(isLocked ? 'admission.unlock' : 'admission.lock')}
          call={classRoutes.setAdmission({ id: classId, body: { isLocked: !isLocked } })}
        />
        <span className="class-quiet">
          {isLocked ? (lockedText ?? t('admission.locked')) : t('admission.open')}
        </span>
      </div>
      {seats
        .filter(({ isAskedFor }) => isAskedFor)
        .map(({ id, name }) => (
          <div key={id} className="app-notice class-tools">
            <span>{t('admission.request', { name })}</span>
            <ApiPostButton
              label={t('desk.letIn')}
              subject={name}
              call={deskRoutes.grantRequest({ id })}
              kind="primary"
            />
            <ApiPostButton label={t('admission.deny')} subject={name} call={deskRoutes.denyRequest({ id })} />
          </div>
        ))}
    </section>
  );
}
