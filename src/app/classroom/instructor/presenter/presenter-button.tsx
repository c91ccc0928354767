import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';

/** Opens a course's presenter window, or brings it to the front. */
export function PresenterButton({ courseId, kind }: { readonly courseId: string; readonly kind?: 'quiet' }) {
  const { t } = useTranslation('presenter');
  const href = hrefOf({ screen: 'trainer', classId: courseId, view: 'presenter' });
  const open = () => window.open(href, `presenter-${courseId}`, 'popup,width=1366,height=768')?.focus();
  return (
    <ActionButton kind={kind} onPress={open}>
      {t('open')}
    </ActionButton>
  );
}
