import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  getYear,
  getYearScores,
  listYearIncidents,
  needsDiagnosis,
  QUARTERS,
  type World,
  YEAR_MS,
} from '#domain';
import { gradeFaultDiagnosis } from '#domain/selectors';
import { forkAtReview } from '#session';
import type { Game } from '../game/game.ts';
import { replaceLevelRun } from '../game/level-runs.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import { ExportRunButton } from '../play/debrief/export-run-button.tsx';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { CourseMapLink } from '../shell/course-map-link.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { BudgetCard } from './budget-card.tsx';
import { listStoryLines } from './story-text.ts';
import { StoryList, YearTimeline } from './year-timeline.tsx';

const quarters = Array.from({ length: QUARTERS }, (_, index) => index + 1);

function countDiagnoses(world: World) {
  const asked = listYearIncidents(world).filter((one) => one.diagnosis !== null || needsDiagnosis(one));
  const correct = asked.filter(
    (one) => one.diagnosis !== null && gradeFaultDiagnosis(world, one.diagnosis, one).grade === 'correct',
  );
  return { correct: correct.length, asked: asked.length };
}

/** Tells the story of a finished year, and offers to retry it from any quarter. */
export function ResultPage({
  game: { session },
  challengeId,
}: {
  readonly game: Game;
  readonly challengeId: string;
}) {
  const { t } = useTranslation('year');
  const services = useServices();
  const [{ world, lines }] = useState(() => ({
    world: session.frame().world,
    lines: listStoryLines(session.frame().world),
  }));
  const { medal, dataLoss } = session.report();
  const { metTarget, money, isRelaxed } = getYearScores(world);
  const diagnoses = countDiagnoses(world);
  const figures = {
    mail: t(dataLoss ? 'result.mailLost' : 'result.mailKept'),
    money: formatDollars(money),
    ...(diagnoses.asked > 0 && { diagnoses: t('result.diagnosisCount', diagnoses) }),
    clock: t(isRelaxed ? 'result.relaxed' : 'result.strict'),
    seed: String(session.seed),
  };
  return (
    <div className="app-screen debrief">
      <main className="debrief-main year-page" id="main" tabIndex={-1}>
        <DebriefHeading
          level={session.level}
          title={t(world.now < YEAR_MS ? 'result.canceled' : metTarget ? 'result.met' : 'result.missed')}
          medal={medal === 'none' ? null : medal}
        >
          <CourseMapLink />
          <LinkButton kind="primary" href={hrefOf({ screen: 'year', levelId: challengeId })}>
            {t('result.again')}
          </LinkButton>
        </DebriefHeading>
        <div className="year-cards">
          <BudgetCard world={world} lines={lines} />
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
        </div>
        <SectionCard className="debrief-card year-stack" title={t('result.story')}>
          <YearTimeline lines={lines} now={world.now} targetMinutes={getYear(world).rules.targetMinutes} />
          <StoryList lines={lines} />
        </SectionCard>
        <div className="app-row">
          {quarters.slice(0, getYear(world).quarter).map((quarter) => (
            <ActionButton
              key={quarter}
              onPress={() => void replaceLevelRun(services, forkAtReview(session, quarter))}
            >
              {t('result.retry', { quarter })}
            </ActionButton>
          ))}
          <ExportRunButton session={session} />
        </div>
      </main>
    </div>
  );
}
