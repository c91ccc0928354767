import { useTranslation } from 'react-i18next';
import type { ClassSettings } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';

export function DashboardLink({ classId, size }: { readonly classId: string; readonly size?: 'small' }) {
  const { t } = useTranslation('class');
  return (
    <LinkButton size={size} href={hrefOf({ screen: 'trainer', classId, view: 'desks' })}>
      {t('follow.back')}
    </LinkButton>
  );
}

/** Links from a lab to its course's Teach page. A standalone class has none. */
export function TeachLink(props: {
  readonly settings: Pick<ClassSettings, 'parent'>;
  readonly size?: 'small';
}) {
  const { t } = useTranslation('class');
  const { parent } = props.settings;
  if (parent === undefined) return null;
  return (
    <LinkButton
      size={props.size}
      href={hrefOf({ screen: 'trainer', classId: parent.courseId, view: 'teach' })}
    >
      {t('follow.toCourse')}
    </LinkButton>
  );
}
