import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear, getYearScores, listYearIncidents, needsDiagnosis, type World } from '#domain';
import { gradeFaultDiagnosis } from '#domain/selectors';
import { t as translate } from '#i18n';
import type { Session } from '#session';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import { ExportRunButton } from '../play/debrief/export-run-button.tsx';
import { RecoveryMetricsCard } from '../play/debrief/recovery-metrics-card.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { BudgetCard } from './budget-card.tsx';
import { Conversation } from './conversation.tsx';
import { FoldedSection } from './folded-section.tsx';
import { listStoryLines } from './story-text.ts';
import { getYearVerdict } from './year-text.ts';
import { StoryList, YearTimeline } from './year-timeline.tsx';
import '../play/debrief/debrief.css';
import './year.css';

function countDiagnoses(world: World) {
  const asked = listYearIncidents(world).filter((one) => one.diagnosis !== null || needsDiagnosis(one));
  const correct = asked.filter(
    (one) => one.diagnosis !== null && gradeFaultDiagnosis(world, one.diagnosis, one).grade === 'correct',
  );
  return { correct: correct.length, asked: asked.length };
}

interface ResultPageProps {
  readonly session: Session;
  /** The buttons in the heading. */
  readonly actions: ReactNode;
  /** An additional panel below the heading. */
  readonly panel?: ReactNode;
  readonly retry?: ReactNode;
}

/** Tells the story of a year. Only an instructor sees it for a year that has not ended. */
export function ResultPage({ session, actions, panel, retry }: ResultPageProps) {
  const { t } = useTranslation('year');
  const { world } = session.frame();
  const lines = listStoryLines(world);
  const { medal, dataLoss } = session.report();
  const { money, isRelaxed } = getYearScores(world);
  const isOver = world.goal.outcome !== 'running';
  const diagnoses = countDiagnoses(world);
  const figures = {
    mail: t(dataLoss ? 'result.mailLost' : 'result.mailKept'),
    money: formatDollars(money),
    ...(diagnoses.asked > 0 && { diagnoses: t('result.diagnosisCount', diagnoses) }),
    clock: t(isRelaxed ? 'result.relaxed' : 'result.strict'),
    seed: [session.seed, ...(getYear(world).marks ?? []).map((mark) => t(`result.mark.${mark}`))].join(' · '),
  };
  return (
    <div className="app-screen debrief">
      <main className="debrief-main year-page" id="main" tabIndex={-1}>
        <DebriefHeading
          level={session.level}
          title={isOver ? t(`result.${getYearVerdict(world)}`) : translate('class:years.unfinished')}
          medal={medal === 'none' ? null : medal}
        >
          {actions}
        </DebriefHeading>
        {panel}
        <div className="year-cards">
          <Conversation world={world} lines={lines} />
          <BudgetCard world={world} />
        </div>
        <SectionCard className="debrief-card year-stack" title={t('result.story')}>
          <YearTimeline lines={lines} now={world.now} targetMinutes={getYear(world).rules.targetMinutes} />
          <StoryList lines={lines} />
        </SectionCard>
        <div className="debrief-sections">
          <FoldedSection title={t('review.figures')}>
            <SectionCard className="debrief-card" title={t('result.figures')}>
              <dl className="debrief-figures">
                {Object.entries(figures).map(([key, value]) => (
                  <div key={key}>
                    <dt>{t(`result.figure.${key as keyof typeof figures}`)}</dt>
                    <dd>{value}</dd>
                  </div>
                ))}
              </dl>
            </SectionCard>
            <RecoveryMetricsCard world={world} period="year" />
          </FoldedSection>
        </div>
        <div className="app-row">
          {retry}
          <ExportRunButton session={session} />
        </div>
      </main>
    </div>
  );
}
