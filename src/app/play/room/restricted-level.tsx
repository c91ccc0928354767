import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';

/** Shown instead of a level while the trainee has a graded attempt at it with restricted hints. */
export function RestrictedLevelNotice({ pin }: { readonly pin: string }) {
  const { t } = useTranslation('room');
  return (
    <NoticePage
      tone="warning"
      title={t('play.restricted.title')}
      actions={
        <>
          <LinkButton kind="primary" href={hrefOf({ screen: 'class', pin })}>
            {t('play.restricted.back')}
          </LinkButton>
          <CourseMapLink />
        </>
      }
    >
      <p>{t('play.restricted.body')}</p>
    </NoticePage>
  );
}
