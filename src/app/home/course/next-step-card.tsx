import { useTranslation } from 'react-i18next';
import { mainCourseLevels } from '../../platform/progress/course-order.ts';
import type { PathStep } from '../../platform/progress/learning-path.ts';
import { recommendNextLevel } from '../../platform/progress/next-level.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { PLACEMENT_ROUTE } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import {
  DescribeClusterLink,
  StepLink,
  useCore,
  useNextStep,
  useStepTitle,
  useTakeover,
} from '../../shell/continue-link.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { formatModuleTitle, getModuleSummary } from '../../shell/module-title.ts';
import { StepMetadataLine } from './step-card.tsx';
import '../../shell/next-card.css';

/** Leads to the next step on the learning path, and offers the placement test as a shortcut. */
export function NextStepCard() {
  const { t } = useTranslation('app');
  const step = useNextStep();
  const titleOf = useStepTitle();
  const isInCore = useCore();
  const takeover = useTakeover();
  const finished = takeover ? t('takeover.finished') : t(isInCore ? 'next.chooseTrack' : 'next.finished');
  const shortCourse = (takeover && t('takeover.title')) ?? (isInCore ? t('core.title') : undefined);
  return (
    <Card as="section" className="next-card" aria-labelledby="next-step">
      <div>
        <h2 className="app-eyebrow" id="next-step">
          {t('next.title')}
        </h2>
        <p className="next-name">{step === null ? finished : titleOf(step)}</p>
        {step !== null && <p>{shortCourse ?? describeStep(step)}</p>}
        {step !== null && <StepMetadataLine step={step} />}
      </div>
      {step === null && takeover && <DescribeClusterLink takeover={takeover} kind="primary" />}
      {step === null ? (
        !shortCourse && <BetterMedalLink />
      ) : (
        <span className="app-row">
          <StepLink step={step} kind="primary">
            {t('title.continue')}
          </StepLink>
          <LinkButton href={hrefOf(PLACEMENT_ROUTE)}>{t('next.placement')}</LinkButton>
        </span>
      )}
    </Card>
  );
}

function describeStep({ kind, module }: PathStep): string {
  return kind === 'lab' ? formatModuleTitle(module) : getModuleSummary(module);
}

function BetterMedalLink() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const levelId = recommendNextLevel(mainCourseLevels, useStore(useServices().progress));
  if (levelId === undefined) return null;
  return (
    <LinkButton kind="primary" href={hrefOf({ screen: 'briefing', levelId })}>
      {t('next.betterMedal', { level: textsOf(levelId).title })}
    </LinkButton>
  );
}
