import { type ReactNode, useDeferredValue, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, describeWeakness, nameProblem } from '#content';
import type { World } from '#domain';
import { translate } from '#i18n';
import {
  type Fix,
  getRetryTime,
  getWorldAt,
  listFindings,
  locateCause,
  locateFinding,
  locateProblem,
  type Place,
  type Session,
} from '#session';
import { prepareHistory } from '../../game/history/prepare-history.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { PlaceFigure } from './place-figure.tsx';
import { type CounterfactualSearchState, getReplays } from './use-replays.ts';
import { formatFinding, type JudgedRun } from './verdict-text.ts';
import './lead-card.css';

/** Shows the place that `locate` finds in the run's state at the time `at`, or at its end. */
function MomentFigure(props: {
  readonly session: Session;
  readonly at: number | null;
  readonly locate: (world: World) => Place | null;
}) {
  const { session, at } = props;
  const load = async () =>
    at === null || (await prepareHistory(session)) !== null ? session.frame().world : getWorldAt(session, at);
  const world = useResolvedValue(load, String(at));
  const place = world && props.locate(world);
  return world && place && <PlaceFigure session={session} world={world} place={place} />;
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
  /** Resumes the run from a time. Null if it belongs to someone else, or cannot be continued in this browser. */
  readonly onRetry: ((at: number) => Promise<void>) | null;
  readonly isGraded: boolean;
}) {
  const { t } = useTranslation('debrief');
  const { run, search, onShow, onRetry } = props;
  const { session, report } = run;
  const replays = getReplays(search);
  // Finding what the run lacks plays the reference solution, so the rest of the debrief appears first.
  const isShown = useDeferredValue(true, false);
  const [finding] = useMemo(
    () => (isShown ? listFindings(session, replays) : []),
    [isShown, session, replays],
  );
  const title = t(report.outcome === 'won' ? 'lead.forGold' : 'lead.toComplete');
  const fallback = report.outcome === 'running' ? 'lead.unfinished' : 'lead.compare';
  if (finding === undefined)
    return (
      <LeadCard title={title} tone="warning">
        <p aria-live="polite">{t(replays === null || !isShown ? 'spared.searching' : fallback)}</p>
      </LeadCard>
    );
  const { at } = finding;
  return (
    <LeadCard title={title} tone="warning">
      <p aria-live="polite">
        <CodeText text={formatFinding(finding, run)} />
      </p>
      <MomentFigure session={session} at={at} locate={(world) => locateFinding(world, finding)} />
      <div className="app-row">
        {onRetry !== null && (
          <ActionButton size="small" onPress={() => void onRetry(getRetryTime(session, finding))}>
            {t(props.isGraded ? 'lead.retryUngraded' : 'lead.retry')}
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

function describeFix(fix: Fix, { nameCause }: JudgedRun): string {
  if (fix.kind === 'cause') return nameCause(fix.cause);
  const { problem } = fix;
  return problem.kind === 'weakness' ? describeWeakness(problem, translate) : nameProblem(problem, translate);
}

/** Opens the debrief of a gold run with what the trainee found and fixed (F3). */
export function FixesCard({ run, fixes }: { readonly run: JudgedRun; readonly fixes: readonly Fix[] }) {
  const { t } = useTranslation('debrief');
  const [first] = fixes;
  const names = fixes.map((fix) => describeFix(fix, run));
  const lines = [...new Set(names)].map((name) => {
    const count = names.filter((other) => other === name).length;
    return count > 1 ? `${name} × ${count}` : name;
  });
  if (first === undefined) return null;
  const actions = first.kind === 'cause' ? first.actions.map((one) => describeCommand(one, translate)) : [];
  const locate = (world: World) =>
    first.kind === 'cause' ? locateCause(world, first.cause) : locateProblem(world, first.problem);
  return (
    <LeadCard title={t('lead.fixed')} tone="good">
      <p>{lines.join(' · ')}</p>
      {lines.length === 1 && actions.length > 0 && (
        <p>{t('lead.fixedWith', { steps: actions.join(' → ') })}</p>
      )}
      <MomentFigure session={run.session} at={first.at} locate={locate} />
    </LeadCard>
  );
}
