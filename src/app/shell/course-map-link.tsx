import { useTranslation } from 'react-i18next';
import { canOpenRoute } from '../platform/routes/page-host.ts';
import { hrefOf, type Route } from '../platform/routes/route.ts';
import { LinkButton } from './controls/button.tsx';

const COURSE: Route = { screen: 'course', unknown: null };

/** Links to the course map from an error page. Renders nothing in a SCORM package that has no course map. */
export function CourseMapLink() {
  const { t } = useTranslation('app');
  if (!canOpenRoute(COURSE)) return null;
  return (
    <LinkButton kind="quiet" href={hrefOf(COURSE)}>
      {t('problem.toCourse')}
    </LinkButton>
  );
}
