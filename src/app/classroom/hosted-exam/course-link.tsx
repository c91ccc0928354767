import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';

/** Links to the course that contains the exam session. */
export function CourseLink({ pin }: { readonly pin: string }) {
  const { t } = useTranslation('exam-session');
  return <LinkButton href={hrefOf({ screen: 'class', pin })}>{t('course.back')}</LinkButton>;
}
