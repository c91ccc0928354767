import { Suspense, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { canPlayOnYourOwn, getLevelActivity } from '#session';
import { loadAnyLevel } from '../../game/custom-levels/load-any-level.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { isOnCallLevel } from '../../game/pager/calls.ts';
import { findModuleOfLevel } from '../../platform/progress/course-order.ts';
import { getLevelProgress } from '../../platform/progress/progress.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf, MAX_SEED } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ContinueLink, useShortCoursePosition } from '../../shell/continue-link.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { Form } from '../../shell/controls/form.tsx';
import { TextInput } from '../../shell/controls/input.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { useChallengeViews } from '../challenge-views.ts';
import { BriefingContent, BriefingTopologyAndObjectives } from './briefing-sections.tsx';
import { OwnRunChoice } from './own-run-choice.tsx';

interface BriefingProps {
  readonly levelId: string;
  /** The seed from the link that opened the briefing, such as the daily challenge's. */
  readonly seed: number | undefined;
  readonly onYourOwn?: boolean | undefined;
}

const isAssignedOnYourOwn = (levelId: string): boolean =>
  readLmsPackage()?.outline?.labs[levelId]?.onYourOwn === true;

/** Shows the level's briefing and the form that starts or resumes a run. */
export function BriefingScreen({ levelId, seed, onYourOwn }: BriefingProps) {
  const { t, i18n } = useTranslation('app');
  const { storage } = useServices();
  const level = useResolvedValue(() => loadAnyLevel(storage, levelId), levelId);
  const coursePosition = useShortCoursePosition(levelId);
  if (level === null) return <LoadingScreen />;
  const text = getLocalizedLevelText(level, i18n.language);
  const module = findModuleOfLevel(levelId);
  const isOwn =
    (onYourOwn === true || isAssignedOnYourOwn(levelId)) && canPlayOnYourOwn(getLevelActivity(level), level);
  return (
    <div className="app-screen briefing">
      <main className="app-page briefing-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            {module !== undefined && (
              <p className="app-eyebrow">{coursePosition ?? formatModuleTitle(module)}</p>
            )}
            <h1 lang={text?.lang}>{text?.title ?? levelId}</h1>
          </div>
          {module !== undefined && (
            <ContinueLink afterId={levelId} kind="quiet">
              {t('next.skipLab')}
            </ContinueLink>
          )}
        </header>
        <BriefingContent level={level} explainsTerms hidesSteps={isOwn} />
        <div className="briefing-column">
          <StartForm key={seed} levelId={levelId} seed={seed} onYourOwn={isOwn} level={level} />
          <BriefingTopologyAndObjectives level={level} explainsTerms hidesSteps={isOwn} />
        </div>
      </main>
    </div>
  );
}

function StartForm(props: BriefingProps & { readonly level: CompiledLevel }) {
  const { levelId, seed: linkedSeed, onYourOwn = false, level } = props;
  const activity = getLevelActivity(level);
  const { hasSeed, hasDiagnosis } = activity;
  const { t } = useTranslation(['app', 'briefing']);
  const runs = useLatestRuns();
  const id = useId();
  const [seed, setSeed] = useState(String(linkedSeed ?? ''));
  const services = useServices();
  const outcome = runs?.find((run) => run.levelId === levelId)?.outcome;
  const isFinished = outcome === 'won' || outcome === 'lost';
  const isRunning = outcome === 'running' && linkedSeed === undefined;
  // A newcomer's first run needs no seed.
  const offersSeed = hasSeed && (level.hasGradualPanels !== true || isFinished || linkedSeed !== undefined);
  const { wins } = getLevelProgress(useStore(services.progress), levelId);
  const offersOwnRun =
    !isAssignedOnYourOwn(levelId) &&
    canPlayOnYourOwn(activity, level) &&
    (onYourOwn || wins > 0 || hasDiagnosis);
  const choose = (isOn: boolean) =>
    navigate(
      { screen: 'briefing', levelId, ...(linkedSeed !== undefined && { seed: linkedSeed }), onYourOwn: isOn },
      'replace',
    );
  const challenge = useChallengeViews();
  const isValid = seed.trim() === '' || (/^\d{1,10}$/.test(seed.trim()) && Number(seed) <= MAX_SEED);
  const start = async () => {
    if (!isValid) return;
    // A finished run stays open for its debrief, and the same seed would lead back to it.
    if (isFinished) await (await import('../../game/level-runs.ts')).archiveLevelRun(services, levelId);
    navigate({
      screen: 'play',
      levelId,
      seed: seed.trim() === '' ? null : Number(seed),
      onYourOwn,
    });
  };
  return (
    <Card as={Form} className="briefing-start" onSubmit={start}>
      <ActionButton type="submit" className="briefing-enter" kind="primary">
        {isRunning ? t('briefing:goOn') : t(isFinished && !onYourOwn ? 'briefing:again' : 'briefing:start')}
      </ActionButton>
      {!isRunning && (offersSeed || offersOwnRun || isFinished) && (
        <div className="briefing-seed">
          {offersSeed && (
            <details className="briefing-more" open={linkedSeed !== undefined}>
              <summary>{t('briefing:chooseSeed')}</summary>
              <label htmlFor={id}>{t('briefing:seed')}</label>
              <TextInput
                id={id}
                inputMode="numeric"
                autoComplete="off"
                value={seed}
                aria-describedby={`${id}-hint`}
                aria-invalid={!isValid}
                onChange={setSeed}
              />
              <p id={`${id}-hint`} className="briefing-hint" role={isValid ? undefined : 'alert'}>
                {isValid ? t('briefing:seedHint') : t('briefing:seedInvalid', { max: MAX_SEED })}
              </p>
            </details>
          )}
          {offersOwnRun && (
            <OwnRunChoice
              isCase={hasDiagnosis}
              isOn={onYourOwn}
              isShift={isOnCallLevel(level)}
              onChange={choose}
            />
          )}
          {isFinished && (
            <LinkButton className="briefing-debrief" href={hrefOf({ screen: 'debrief', levelId })}>
              {t('course.lastDebrief')}
            </LinkButton>
          )}
        </div>
      )}
      {level.yearPlan !== undefined && (
        <Suspense>
          <challenge.YearLink level={level} />
        </Suspense>
      )}
    </Card>
  );
}
