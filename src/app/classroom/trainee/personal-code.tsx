import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseProgress } from '#classroom';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { formatPersonalCode, withNames } from './activity-text.ts';
import { hasUnsyncedWork, signOutOfCourse } from './sign-out.ts';

/** What the trainee should know before they sign out. */
interface SignOutCheck {
  /** The names of the activities with work that only this browser has. */
  readonly unsynced: readonly string[];
  readonly isOffline: boolean;
}

/** Shows a trainee's personal code, and lets them sign out of the course. */
export function PersonalCode(props: {
  readonly progress: CourseProgress;
  readonly pin: string;
  readonly onSignedOut: () => void;
}) {
  const { t, i18n } = useTranslation('courses');
  const services = useServices();
  const [check, setCheck] = useState<SignOutCheck | null>(null);
  const { trainee, activities } = props.progress;
  const code = formatPersonalCode(trainee.code);
  const ask = async () => {
    const unsynced: string[] = [];
    for (const { pin, name } of withNames(activities))
      if (await hasUnsyncedWork(services.storage, pin)) unsynced.push(name);
    setCheck({ unsynced, isOffline: false });
  };
  const signOut = async ({ unsynced, isOffline }: SignOutCheck) => {
    const pins = activities.map(({ pin }) => pin);
    if (await signOutOfCourse(services, props.pin, pins, isOffline)) props.onSignedOut();
    else setCheck({ unsynced, isOffline: true });
  };
  const describe = ({ unsynced, isOffline }: SignOutCheck) => [
    ...(isOffline ? [t('code.signOutOffline')] : []),
    ...(unsynced.length > 0
      ? [t('code.unsynced', { names: new Intl.ListFormat(i18n.language).format(unsynced) })]
      : []),
    t('code.signOutBody', { code }),
  ];
  return (
    <SectionCard className="class-form course-code" title={t('code.yours')}>
      <code>{code}</code>
      <p>{t('code.hint', { name: trainee.name, pin: props.pin })}</p>
      <ActionButton onPress={() => void ask()}>{t('code.signOut')}</ActionButton>
      {check !== null && (
        <ConfirmDialog
          title={t('code.signOutTitle')}
          body={describe(check).join(' ')}
          confirm={t(check.isOffline || check.unsynced.length > 0 ? 'code.signOutAnyway' : 'code.signOut')}
          onConfirm={() => void signOut(check)}
          onCancel={() => setCheck(null)}
        />
      )}
    </SectionCard>
  );
}
