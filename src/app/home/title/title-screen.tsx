import { useTranslation } from 'react-i18next';
import { StorageWarning } from '../../game/saves/storage-warning.tsx';
import { hasSkippedLab } from '../../platform/progress/core-course.ts';
import { getTrackProgress, tracks } from '../../platform/progress/tracks.ts';
import { hasDiskCopy, isFromClassServer } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { evictsStorageAfterAWeek } from '../../platform/store/storage-persistence.ts';
import { StepLink, useCore, useNextStep, useStepTitle } from '../../shell/continue-link.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LanguageSelect } from '../../shell/language-select.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { PrivacyButton } from '../../shell/privacy-button.tsx';
import { useCourseRoute } from '../../shell/use-course-route.ts';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import './title.css';

/** The start screen, with the next step and the tracks. */
export function TitleScreen() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const runs = useLatestRuns();
  const progress = useStore(useServices().progress);
  const running = runs?.find((run) => run.outcome === 'running' && !hasSkippedLab(progress, run.levelId));
  const step = useNextStep();
  const isInCore = useCore();
  const titleOf = useStepTitle();
  const courseRoute = useCourseRoute();
  // Assume a new player while the runs are loading, so that menu items do not shift under the pointer.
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
            {courseRoute !== null && (
              <li>
                <LinkButton className="title-choice" kind="primary" href={hrefOf(courseRoute)}>
                  {t('title.yourCourse')}
                </LinkButton>
              </li>
            )}
            {isFromClassServer() && (
              <li>
                <LinkButton
                  className="title-choice"
                  kind={courseRoute === null ? 'primary' : undefined}
                  href={hrefOf({ screen: 'class', pin: null })}
                >
                  {t('title.class')}
                </LinkButton>
              </li>
            )}
            {running !== undefined && (
              <li>
                <LinkButton
                  className="title-choice"
                  kind={nextKind}
                  href={hrefOf({ screen: 'play', levelId: running.levelId, seed: null })}
                >
                  {t('title.continue')}
                  <small>{textsOf(running.levelId).title}</small>
                </LinkButton>
              </li>
            )}
            {running === undefined && step !== null && (
              <li>
                <StepLink step={step} kind={nextKind} className="title-choice">
                  {t(isNew ? 'title.start' : 'title.continue')}
                  <small>{titleOf(step)}</small>
                </StepLink>
              </li>
            )}
            {running === undefined && step === null && (
              <li>
                <LinkButton
                  className="title-choice"
                  kind={nextKind}
                  href={hrefOf({ screen: 'course', unknown: null })}
                >
                  {t(isInCore ? 'next.chooseTrack' : 'course.title')}
                </LinkButton>
              </li>
            )}
          </ul>
        </nav>
        <TrackLinks />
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

function TrackLinks() {
  const { t } = useTranslation('app');
  const progress = useStore(useServices().progress);
  return (
    <nav className="title-tracks" aria-labelledby="title-tracks">
      <h2 className="app-eyebrow" id="title-tracks">
        {t('title.tracks')}
      </h2>
      <ul>
        {tracks.map((track) => (
          <li key={track.id}>
            <a href={hrefOf({ screen: 'course', unknown: null, moduleId: track.linkId })}>
              {t(`track.${track.id}.title`)}
            </a>
            <small>
              {t(getTrackProgress(progress, track).next ? `track.${track.id}.for` : 'course.completed')}
            </small>
          </li>
        ))}
      </ul>
    </nav>
  );
}
