import { useTranslation } from 'react-i18next';
import { StorageWarning } from '../../game/saves/storage-warning.tsx';
import { learningRoutes } from '../../platform/progress/learning-routes.ts';
import { courseRoute, LIBRARY_ID } from '../../platform/routes/course-routes.ts';
import { hasDiskCopy, isFromClassServer } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { evictsStorageAfterAWeek } from '../../platform/store/storage-persistence.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LanguageSelect } from '../../shell/language-select.tsx';
import { PrivacyButton } from '../../shell/privacy-button.tsx';
import { useCourseRoute } from '../../shell/use-course-route.ts';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import { useSuggestion } from '../../shell/use-suggestion.ts';
import { describeRoute } from '../course/route-list.tsx';
import './title.css';

/** The start screen, with the game's suggestion and the other ways to begin. */
export function TitleScreen() {
  const { t } = useTranslation('app');
  const runs = useLatestRuns();
  const progress = useStore(useServices().progress);
  const { today, isLoading } = useSuggestion();
  const classRoute = useCourseRoute();
  const isNew = (runs ?? []).length === 0 && Object.keys(progress.levels).length === 0 && !progress.position;
  const mayBeEvicted = runs !== null && runs.length > 0 && evictsStorageAfterAWeek() && !hasDiskCopy();
  // Most visitors to a class server have come for a class.
  const nextKind = isFromClassServer() ? undefined : 'primary';
  return (
    <div className="app-screen title-screen">
      <div className="title-picture" />
      <main className="title-panel" id="main" tabIndex={-1}>
        <header>
          <h1 className="title-wordmark">
            <span className="title-wordmark-first">Cluster</span>{' '}
            <span className="title-wordmark-second">Room</span>
          </h1>
          <p className="title-tagline">{t('title.tagline')}</p>
        </header>
        <StorageWarning />
        <nav aria-label={t('title.menu')}>
          <ul className="title-menu">
            {classRoute !== null && (
              <li>
                <LinkButton className="title-choice" kind="primary" href={hrefOf(classRoute)}>
                  {t('title.yourCourse')}
                </LinkButton>
              </li>
            )}
            {isFromClassServer() && (
              <li>
                <LinkButton
                  className="title-choice"
                  kind={classRoute === null ? 'primary' : undefined}
                  href={hrefOf({ screen: 'class', pin: null })}
                >
                  {t('title.class')}
                </LinkButton>
              </li>
            )}
            <li data-loading={isLoading || undefined}>
              <LinkButton className="title-choice" kind={nextKind} href={today.href} onClick={today.onOpen}>
                {isNew ? t('title.start') : today.action}
                <small>{today.title}</small>
              </LinkButton>
            </li>
          </ul>
        </nav>
        <OtherRoutes />
        <div className="app-row">
          <LanguageSelect />
          <PrivacyButton kind="quiet" />
        </div>
        {mayBeEvicted && <p className="title-legal">{t('settings.forgets')}</p>}
        <p className="title-legal">{t('title.legal')}</p>
      </main>
    </div>
  );
}

function OtherRoutes() {
  const { t } = useTranslation('app');
  const links = learningRoutes
    .filter(({ kind }) => kind === 'takeover')
    .map((route) => ({ id: route.linkId, ...describeRoute(route) }))
    .concat({ id: LIBRARY_ID, title: t('library.title'), audience: t('library.for'), lead: '' });
  return (
    <nav className="title-routes" aria-labelledby="title-routes">
      <h2 className="app-eyebrow" id="title-routes">
        {t('title.otherRoutes')}
      </h2>
      <ul>
        {links.map(({ id, title, audience }) => (
          <li key={id}>
            <a href={hrefOf(courseRoute(id))}>{title}</a>
            <small>{audience}</small>
          </li>
        ))}
      </ul>
    </nav>
  );
}
