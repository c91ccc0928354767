import { t } from '#i18n';
import { getRouteProgress, type LearningRoute } from '../../platform/progress/learning-routes.ts';
import { courseRoute } from '../../platform/routes/course-routes.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { Card } from '../../shell/controls/card.tsx';

/** A SCORM package follows the order of the modules, so it offers only the tracks. */
export const isOffered = ({ kind }: LearningRoute): boolean => kind === 'track' || readLmsPackage() === null;

/** Returns a route's title, and its description in a few words and in full. */
export function describeRoute(route: LearningRoute) {
  if (route.kind === 'takeover') {
    const title = t(`app:takeover.name.${route.takeover.id}`);
    return { title, audience: t('app:takeover.title'), lead: t('app:takeover.lead') };
  }
  if (route.kind === 'core')
    return { title: t('app:core.title'), audience: t('app:core.for'), lead: t('app:core.lead') };
  const key = `app:track.${route.track}` as const;
  return { title: t(`${key}.title`), audience: t(`${key}.for`), lead: t(`${key}.audience`) };
}

/** Links to the page of each route. */
export function RouteList({ routes }: { readonly routes: readonly LearningRoute[] }) {
  const progress = useStore(useServices().progress);
  return (
    <section className="course-module" aria-labelledby="routes">
      <h2 id="routes">{t('app:library.routes')}</h2>
      <ul className="course-routes">
        {routes.map((route) => {
          const { title, audience } = describeRoute(route);
          const { done, all } = getRouteProgress(progress, route.parts);
          return (
            <Card
              as="li"
              key={route.linkId}
              className="course-step"
              data-state={done < all ? 'open' : 'mastered'}
            >
              <a href={hrefOf(courseRoute(route.linkId))}>{title}</a>
              <p className="course-line">{audience}</p>
              <p className="course-count">{t('app:course.mastered', { done, all })}</p>
            </Card>
          );
        })}
      </ul>
    </section>
  );
}
