import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Design, type DesignScores, findCountedAttempt, getChallengeState, type Medal } from '#domain';
import { countTrials } from '#report';
import { awardDesignMedal, getChallengeRules, type RatedTrial, type Session } from '#session';
import { findGradedDesign } from '../game/design-scores/design-tests.ts';
import { useResumeRoute } from '../game/level-runs.ts';
import { getLocalizedLevelText } from '../game/level-text.ts';
import { continueInSolo } from '../game/solo-run.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import type { DebriefViewProps } from '../play/debrief/debrief-props.ts';
import { ExportRunButton } from '../play/debrief/export-run-button.tsx';
import { TextListCard } from '../play/debrief/run-review.tsx';
import { ShareResultCard } from '../play/debrief/share-result.tsx';
import { FailureWatch } from '../play/failure-test/failure-watch.tsx';
import { ContinueLink } from '../shell/continue-link.tsx';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { formatAvailability, formatDollars, formatDowntime } from '../shell/design-scores-text.ts';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { AttemptsPlot } from './results/attempts-plot.tsx';
import { MedalLimitTable } from './results/challenge-brief.tsx';
import { continueChallenge } from './results/continue-challenge.ts';
import { beatsReference, describeCountedDesign, explainMedal } from './results/design-verdict.ts';
import { findTrialWorld, listStateTrials } from './results/largest-risk.ts';
import { LargestRiskNote } from './results/largest-risk-note.tsx';
import { OpenInSandboxButton } from './results/open-in-sandbox.tsx';
import { PrintReportButton } from './results/print-report-button.tsx';
import { ProblemList } from './results/problem-list.tsx';
import { RatedTrials } from './results/rated-trials.tsx';
import { RecordList } from './results/record-list.tsx';
import { canOpenReferences } from './results/reference-access.ts';
import { ReferenceList } from './results/reference-list.tsx';
import { type ControlledDesignTest, useDesignScores, useDesignTest } from './results/use-design-test.ts';
import { type Reference, useReferences } from './results/use-references.ts';
import { offersYear, YearLink } from './results/year-link.tsx';

/** Shows the result of a design challenge. Nothing asks for the run's report until a worker has the scores. */
export function ChallengeDebrief({ session, mode, back, classRun }: DebriefViewProps) {
  const { t, i18n } = useTranslation('design-results');
  const { level } = session;
  const resumeRoute = useResumeRoute(session);
  const [{ world, design }] = useState(() => ({
    world: session.frame().world,
    design: findGradedDesign(session) ?? null,
  }));
  const test = useDesignTest(level, design);
  const [stored] = useDesignScores(level, design === null ? [] : [design], true);
  const scores = test?.scores ?? stored;
  const isOver = world.goal.outcome !== 'running';
  const isSoloResult = isOver && mode === 'solo';
  const isScored = design === null || scores !== undefined;
  const medal = isOver && scores !== undefined ? awardDesignMedal(getChallengeRules(level), scores) : 'none';
  const text = getLocalizedLevelText(level, i18n.language);
  const outcome = !isOver ? 'running' : !isScored ? 'testing' : medal === 'none' ? 'lost' : 'won';
  const { storage } = useServices();
  const isSubmitted = isOver && getChallengeState(world).submitted !== null;
  const canOpen = useResolvedValue(
    async () => isSubmitted && canOpenReferences(storage, level.id, mode),
    level.hash,
  );
  const isTesting = test !== null && test.status !== 'finished';
  const references = useReferences(level, medal !== 'none' || canOpen === true, isTesting);
  return (
    <div className="app-screen debrief">
      <main className="debrief-main" id="main" tabIndex={-1}>
        <DebriefHeading
          level={level}
          title={t(`outcome.${outcome}`)}
          medal={medal === 'none' ? null : medal}
          summary={
            scores && (
              <Summary
                session={session}
                scores={scores}
                references={references}
                showsPoints={back !== undefined}
              />
            )
          }
        >
          {back}
          {!isOver && back === undefined && (
            <LinkButton kind="primary" href={hrefOf(resumeRoute)}>
              {t('resume')}
            </LinkButton>
          )}
          {design !== null && test !== null && (
            <PrintReportButton level={level} design={design} test={test} />
          )}
          {isScored && classRun?.retry}
          {isSoloResult && (
            <SoloActions
              session={session}
              medal={medal}
              built={scores?.downtimeMinutes == null ? null : design}
            />
          )}
        </DebriefHeading>
        {isScored && classRun?.panel}
        {scores && medal === 'gold' && mode !== 'exam' && references.length > 0 && (
          <DesignCard id="records" title={t('records.title')}>
            <RecordList level={level} scores={scores} isPaused={isTesting} />
          </DesignCard>
        )}
        <div className="debrief-pair">
          <DesignCard id="scores" title={t(isOver ? 'submitted' : 'bestTested')}>
            {design === null && <p>{t('noDesign')}</p>}
            {scores && <Scores session={session} scores={scores} />}
            {test && <TestStatus test={test} />}
            <MedalLimitTable level={level} />
            <p className="design-note">{t('modelValues')}</p>
          </DesignCard>
          <DesignCard id="plot" title={t(references.length === 0 ? 'attempts' : 'attemptsAndReferences')}>
            <AttemptsPlot
              level={level}
              attempts={getChallengeState(world).attempts}
              graded={design}
              references={references}
              isPaused={isTesting}
            />
          </DesignCard>
        </div>
        {scores && references.length > 0 && (
          <DesignCard id="references" title={t('references.title')}>
            <ReferenceList level={level} references={references} scores={scores} canOpen={canOpen === true} />
            {isSubmitted && canOpen === false && <p className="design-note">{t('references.withheld')}</p>}
          </DesignCard>
        )}
        {isOver && (
          <TextListCard
            id="lessons"
            lines={(text?.lessons ?? []).map((line) => ({ line, lang: text?.lang }))}
          />
        )}
        {test?.status === 'finished' && <Failures session={session} test={test} />}
        {isOver && isScored && back === undefined && <ShareResultCard session={session} mode={mode} />}
        {isOver && (
          <div className="app-row">
            <ExportRunButton session={session} />
          </div>
        )}
      </main>
    </div>
  );
}

function Summary(props: {
  readonly session: Session;
  readonly scores: DesignScores;
  readonly references: readonly Reference[];
  /** False for the trainee, whose run can go on after its grade is final. */
  readonly showsPoints: boolean;
}) {
  const { t } = useTranslation('design-results');
  const { session, scores, references, showsPoints } = props;
  const beaten = references.filter((one) => one.scores && beatsReference(scores, one.scores));
  const { world } = session.frame();
  const rules = getChallengeRules(session.level);
  const counted = world.goal.outcome === 'running' ? findCountedAttempt(world) : undefined;
  return (
    <>
      {counted && (
        <p>
          <strong>{describeCountedDesign(rules, { number: counted.number, scores }, showsPoints)}</strong>
        </p>
      )}
      <p>
        {explainMedal(rules, scores)}{' '}
        <strong aria-live="polite">
          {beaten[0] && t('references.beats', { count: beaten.length, label: beaten[0].label })}
        </strong>
      </p>
    </>
  );
}

function DesignCard(props: { readonly id: string; readonly title: string; readonly children: ReactNode }) {
  return (
    <Card as="section" className="debrief-card" aria-labelledby={`design-${props.id}`}>
      <h2 id={`design-${props.id}`}>{props.title}</h2>
      <div className="design-stack">{props.children}</div>
    </Card>
  );
}

function SoloActions(props: {
  readonly session: Session;
  readonly medal: Medal;
  /** The submitted design, or null if it could not be built. */
  readonly built: Design | null;
}) {
  const { session, medal, built } = props;
  const { t } = useTranslation('design-results');
  const services = useServices();
  const { level } = session;
  const primary = medal === 'none' ? 'retry' : medal === 'gold' && offersYear(level) ? 'year' : 'continue';
  const kindOf = (action: typeof primary) => (action === primary ? 'primary' : undefined);
  const retry = () => continueInSolo(services, continueChallenge(session));
  return (
    <>
      {built && <OpenInSandboxButton level={level} design={built} />}
      <ActionButton kind={kindOf('retry')} onPress={() => void retry()}>
        {t('retry')}
      </ActionButton>
      {built && <YearLink level={level} design={built} kind={kindOf('year')} />}
      <ContinueLink afterId={level.id} kind={kindOf('continue')} />
    </>
  );
}

function Scores({ session, scores }: { readonly session: Session; readonly scores: DesignScores }) {
  const { t } = useTranslation('design-results');
  const { budget, targetMinutes } = getChallengeRules(session.level);
  const { cost, downtimeMinutes: minutes } = scores;
  return (
    <dl className="debrief-figures">
      <div>
        <dt>{t('cost')}</dt>
        <dd>{formatDollars(cost)}</dd>
        <dd className="debrief-note">
          {t(cost <= budget ? 'withinBudget' : 'overBudget', { budget: formatDollars(budget) })}
        </dd>
      </div>
      {minutes !== null && (
        <>
          <div>
            <dt>{t('downtime')}</dt>
            <dd>{formatDowntime(minutes)}</dd>
            <dd className="debrief-note">
              {t(minutes <= targetMinutes ? 'withinTarget' : 'overTarget', {
                target: formatDowntime(targetMinutes),
              })}
            </dd>
          </div>
          <div>
            <dt>{t('brief.availability')}</dt>
            <dd>{formatAvailability(minutes)}</dd>
          </div>
        </>
      )}
    </dl>
  );
}

/** The progress of the test, and then its main finding. */
function TestStatus({ test }: { readonly test: ControlledDesignTest }) {
  const { t } = useTranslation(['design-results', 'failure-test']);
  if (test.problems.length > 0) return <ProblemList problems={test.problems} />;
  if (test.status === 'finished') return <LargestRiskNote test={test} />;
  const counts = countTrials(test.trials, test.total);
  const isRunning = test.status === 'running';
  return (
    <div className="failure-status">
      <p>
        {isRunning && (test.total === 0 ? t('building') : t('failure-test:progress', counts))}
        <span role="status">{test.status !== 'running' && t(`failure-test:${test.status}`, counts)}</span>
      </p>
      <ActionButton size="small" onPress={isRunning ? test.cancel : test.restart}>
        {t(isRunning ? 'failure-test:cancel' : 'failure-test:again')}
      </ActionButton>
    </div>
  );
}

function Failures({ session, test }: { readonly session: Session; readonly test: ControlledDesignTest }) {
  const { t } = useTranslation('failure-test');
  const [selected, setSelected] = useState<RatedTrial | null>(null);
  const { trials, states } = test;
  const world = states[0]?.fork;
  if (world === undefined) return null;
  const fork = selected && findTrialWorld(test, selected);
  return (
    <DesignCard id="failures" title={t('title')}>
      <p>{t('summary', countTrials(trials))}</p>
      <div className="debrief-failures">
        <RatedTrials world={world} trials={trials} selected={selected} onSelect={setSelected} />
      </div>
      {fork && (
        <FailureWatch
          key={selected.maintenance?.id}
          session={session}
          fork={fork}
          trial={selected}
          trials={listStateTrials(test, selected)}
        />
      )}
    </DesignCard>
  );
}
