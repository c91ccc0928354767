import { useTranslation } from 'react-i18next';
import { getTrackProgress, type Track } from '../../platform/progress/tracks.ts';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { readinessRoute } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { StepLink, useNextStep } from '../../shell/continue-link.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { isLastModule } from './last-module.ts';
import { ModuleSection, moduleHeadingId } from './module-section.tsx';
import type { CourseLevel } from './use-course-levels.ts';
import './floor-plan.css';

const SERVER_PLUS = readinessRoute('server-plus');

/** Draws a track's modules as rows of racks. During a search, it shows only the modules that contain a match. */
export function FloorPlan(props: {
  readonly track: Track;
  readonly levels: readonly CourseLevel[];
  readonly isFiltered: boolean;
  /** The module or track that the URL names. */
  readonly linkedId: string | undefined;
  readonly onArchiveChange: () => void;
}) {
  const { t } = useTranslation('app');
  const { track, isFiltered, linkedId } = props;
  const { done, all, next } = getTrackProgress(useStore(useServices().progress), track);
  const step = useNextStep();
  const current = step?.isCore || step?.takeover ? undefined : step?.module;
  const linkedModuleId = linkedId === track.linkId ? next?.module.id : linkedId;
  const modules = track.modules.filter((module) => props.levels.some((level) => level.module === module));
  if (modules.length === 0) return null;
  const half = Math.ceil(modules.length / 2);
  // The modules on each side of the aisle.
  const sides =
    isFiltered || modules.length === 1 ? [modules] : [modules.slice(0, half), modules.slice(half)];
  const titleId = moduleHeadingId(track.linkId);
  return (
    <section className="course-track" aria-labelledby={titleId}>
      <header className="course-section-head">
        <div>
          <h2 id={titleId} tabIndex={-1}>
            {t(`track.${track.id}.title`)}
          </h2>
          <p className="course-lead">{t(`track.${track.id}.audience`)}</p>
        </div>
        <div className="app-row">
          <p className="course-count">{t('course.mastered', { done, all })}</p>
          {track.id === 'current' && canOpenRoute(SERVER_PLUS) && (
            <LinkButton href={hrefOf(SERVER_PLUS)}>{t('track.serverPlus')}</LinkButton>
          )}
          {next !== undefined && <StepLink step={next}>{t('track.follow')}</StepLink>}
        </div>
      </header>
      <div className="course-floor">
        {sides.map((side) => (
          <div key={side[0]?.id}>
            {side.map((module) => {
              const levels = props.levels.filter((level) => level.module === module);
              const isRelevant = linkedId
                ? module.id === linkedModuleId
                : module === current || isLastModule(module.id);
              return (
                <ModuleSection
                  // New search results open a module again, even if the trainee has folded it.
                  key={[module.id, isFiltered && levels.map(({ id }) => id)].join()}
                  module={module}
                  levels={levels}
                  isFiltered={isFiltered}
                  isCurrent={module === current}
                  isOpenByDefault={isFiltered || isRelevant}
                  onArchiveChange={props.onArchiveChange}
                />
              );
            })}
          </div>
        ))}
      </div>
    </section>
  );
}
