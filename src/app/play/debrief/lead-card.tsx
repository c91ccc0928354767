import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, describeFact, nameProblem } from '#content';
import { translate } from '#i18n';
import { ms } from '#kernel';
import type { Finding, Fix, Moment, Scene, Session } from '#session';
import { prepareHistory } from '../../game/history/prepare-history.ts';
import { type CounterfactualSearchState, getAnalysis } from '../../game/history/use-replays.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { usePlayAgain } from './debrief-header.tsx';
import { PlaceFigure } from './place-figure.tsx';
import { formatFinding, getFindingContext, type JudgedRun } from './verdict-text.ts';
import './lead-card.css';

/** Shows a scene as it was in the run. */
function SceneFigure({ session, scene }: { readonly session: Session; readonly scene: Scene | undefined }) {
  const load = async () =>
    scene?.place && (await prepareHistory(session)) === null
      ? session.worldAt(ms(scene.moment.at), scene.moment.logLength)
      : null;
  const world = useResolvedValue(load, JSON.stringify(scene ?? null));
  return world && scene?.place && <PlaceFigure session={session} world={world} place={scene.place} />;
}

function LeadCard(props: { readonly title: string; readonly tone: string; readonly children: ReactNode }) {
  return (
    <SectionCard className={`debrief-card lead-card lead-card-${props.tone}`} title={props.title}>
      {props.children}
    </SectionCard>
  );
}

/** Opens the debrief of a run that missed gold with the finding that mattered most (F3). */
export function FirstFindingCard(props: {
  readonly run: JudgedRun;
  readonly search: CounterfactualSearchState;
  readonly onShow: (at: number) => void;
  /** Resumes the run from a place in its log. Null if it belongs to someone else, or cannot be continued in this browser. */
  readonly onRetry: ((moment: Moment) => Promise<void>) | null;
  readonly isGraded: boolean;
}) {
  const { t } = useTranslation('debrief');
  const { run, search, onShow, onRetry } = props;
  const { session, report } = run;
  const playAgain = usePlayAgain(run);
  const finding = getAnalysis(search).findings?.find(({ rank }) => rank !== 'note');
  const title = t(report.outcome === 'won' ? 'lead.forGold' : 'lead.toComplete');
  const fallback = report.outcome === 'running' ? 'lead.unfinished' : 'lead.compare';
  if (finding === undefined)
    return (
      <LeadCard title={title} tone="warning">
        <p aria-live="polite">{t(search.kind === 'found' ? fallback : `spared.${search.kind}`)}</p>
      </LeadCard>
    );
  const { at, retryFrom } = finding;
  return (
    <LeadCard title={title} tone="warning">
      <p aria-live="polite">
        <CodeText text={formatFinding(finding, run)} />
      </p>
      <SceneFigure session={session} scene={finding.scene} />
      <div className="app-row">
        {onRetry !== null && retryFrom && (
          <ActionButton size="small" onPress={() => void onRetry(retryFrom)}>
            {t(props.isGraded ? 'lead.retryUngraded' : 'lead.retry')}
          </ActionButton>
        )}
        {onRetry !== null && !retryFrom && !props.isGraded && (
          <ActionButton size="small" onPress={() => void playAgain(session.seed)}>
            {t('lead.playAgain')}
          </ActionButton>
        )}
        {at !== null && (
          <ActionButton size="small" kind="quiet" onPress={() => onShow(at)}>
            {t('lead.watch')}
          </ActionButton>
        )}
      </div>
    </LeadCard>
  );
}

/** A longer list of fixes is folded, so that the debrief fits one screen. */
const MAX_OPEN_FIXES = 2;

function nameFix({ fact }: Fix, run: JudgedRun): string {
  if (fact.kind === 'cause') return run.nameCause(fact.cause);
  return fact.kind === 'fault'
    ? nameProblem(fact, translate)
    : describeFact(fact, true, getFindingContext(run));
}

/** Opens the debrief of a gold run with what the trainee found and fixed (F3), and with what they corrected (F8). */
export function FixesCard(props: {
  readonly run: JudgedRun;
  readonly fixes: readonly Fix[];
  readonly corrected: readonly Finding[];
}) {
  const { t } = useTranslation('debrief');
  const { run, fixes, corrected } = props;
  const lines = fixes.map((fix) => ({
    name: nameFix(fix, run),
    steps: fix.actions.map(({ command }) => describeCommand(command, translate)).join(' → '),
  }));
  // An intermittent fault has the same fix each time.
  const distinct = new Map(lines.map((line) => [line.name + line.steps, line]));
  const items = [...distinct].map(([key, { name, steps }]) => (
    <p key={key}>
      <CodeText text={name} />
      {steps !== '' && <span className="debrief-when">{t('lead.fixedWith', { steps })}</span>}
    </p>
  ));
  return (
    <LeadCard title={t(fixes.length > 0 ? 'lead.fixed' : 'lead.corrected')} tone="good">
      {items.length > MAX_OPEN_FIXES ? (
        <details>
          <summary>
            <CodeText text={[...new Set(lines.map(({ name }) => name))].join(' · ')} />
          </summary>
          {items}
        </details>
      ) : (
        items
      )}
      {corrected.map((finding) => (
        <p key={`${finding.id} ${formatFinding(finding, run)}`}>
          <CodeText text={formatFinding(finding, run)} />
        </p>
      ))}
      <SceneFigure session={run.session} scene={(fixes[0] ?? corrected[0])?.scene} />
    </LeadCard>
  );
}
