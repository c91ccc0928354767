import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { DowntimeAccount, Medal, ScoreReport } from '#domain';
import { formatPercent } from '#i18n';
import { DAY_MS } from '#kernel';
import { listFindings } from '#session';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import type { CounterfactualSearchState } from './use-replays.ts';
import {
  formatFinding,
  formatUserMinutes,
  type JudgedRun,
  listAnswers,
  type VerdictAnswer,
} from './verdict-text.ts';
import './verdict.css';

const signs: Readonly<Record<Medal, string>> = { gold: '✓', silver: '◆', bronze: '◆', none: '✕' };

/** How long before an action a retry resumes the run. */
const RETRY_LEAD_MS = 10_000;

interface VerdictProps {
  readonly run: JudgedRun;
  readonly search: CounterfactualSearchState;
  readonly onShow: (at: number) => void;
  /** Resumes the run from a time. Absent if the run belongs to a class or to someone else. */
  readonly onRetry: ((at: number) => Promise<void>) | undefined;
}

/** Shows the four answers, and the first finding of a run that missed gold. */
export function Verdict(props: VerdictProps) {
  const { t } = useTranslation('debrief');
  const { run } = props;
  const { report } = run;
  if (report.assessment === undefined) return <p className="app-notice">{t('verdict.earlierRules')}</p>;
  return (
    <>
      <AnswersCard answers={listAnswers(run)} />
      {report.medal !== 'gold' && <AdviceCard {...props} />}
    </>
  );
}

/** Lists the answers to the four questions that decide the medal. */
function AnswersCard({ answers }: { readonly answers: readonly VerdictAnswer[] }) {
  const { t } = useTranslation('debrief');
  return (
    <SectionCard className="debrief-card" title={t('verdict.title')}>
      <ol className="verdict-answers">
        {answers.map(({ question, limit, title, detail }) => (
          <li key={question} data-limit={limit}>
            <span aria-hidden="true">{signs[limit]}</span>
            <p>
              <strong>{title}.</strong> {detail}
            </p>
          </li>
        ))}
      </ol>
    </SectionCard>
  );
}

/** The share of the service period that the company's 99.9% target allows as downtime. */
const DOWNTIME_BUDGET = 0.001;

/** Draws each downtime account against its par, and states how much of the downtime budget the run used. */
export function DowntimeCard({
  report,
  horizonMs,
}: {
  readonly report: ScoreReport;
  readonly horizonMs: number;
}) {
  const { t } = useTranslation('debrief');
  const { lostUserMs, floorUserMs, availability, assessment } = report;
  const downtime = assessment?.downtime;
  const total =
    floorUserMs === null ? [] : [['total', { userMs: lostUserMs, parUserMs: floorUserMs }] as const];
  const accounts = downtime
    ? ([
        ['incident', downtime.incident],
        ['own', downtime.own],
      ] as const)
    : total;
  const scale = Math.max(1, ...accounts.flatMap(([, { userMs, parUserMs }]) => [userMs, parUserMs]));
  const budget = {
    share: formatPercent((1 - availability) / DOWNTIME_BUDGET, 1),
    count: Number((horizonMs / DAY_MS).toFixed(1)),
  };
  return (
    <SectionCard
      className="debrief-card verdict-downtime"
      title={t('verdict.downtime.total', { minutes: formatUserMinutes(lostUserMs) })}
    >
      {accounts.map(([name, account]) => (
        <AccountBar key={name} label={t(`verdict.account.${name}`)} account={account} scale={scale} />
      ))}
      {report.served && <p className="debrief-when">{t('verdict.budget', budget)}</p>}
    </SectionCard>
  );
}

function AccountBar(props: {
  readonly label: string;
  readonly account: DowntimeAccount;
  readonly scale: number;
}) {
  const { t } = useTranslation('debrief');
  const { userMs, parUserMs } = props.account;
  const toWidth = (value: number) => `${(100 * value) / props.scale}%`;
  return (
    <div className="verdict-account">
      <p>
        <span>
          {props.label}: <strong>{formatUserMinutes(userMs)}</strong>
        </span>{' '}
        <span>{t('verdict.account.par', { par: formatUserMinutes(parUserMs) })}</span>
      </p>
      <div className="verdict-bar" aria-hidden="true">
        <span style={{ inlineSize: toWidth(Math.min(userMs, parUserMs)) }} />
        <span data-over style={{ inlineSize: toWidth(Math.max(0, userMs - parUserMs)) }} />
        <i style={{ insetInlineStart: toWidth(parUserMs) }} />
      </div>
    </div>
  );
}

const NO_REPLAY_RESULTS = { mistakes: [], spared: [] };

/** Shows the finding that mattered most, with buttons for its moment. */
function AdviceCard({ run, search, onShow, onRetry }: VerdictProps) {
  const { t } = useTranslation('debrief');
  const { session, report } = run;
  const replays = search.kind === 'searching' ? null : search;
  const [finding] = useMemo(
    () => listFindings(session, replays?.kind === 'failed' ? NO_REPLAY_RESULTS : replays),
    [session, replays],
  );
  if (finding === undefined && report.floorUserMs === null) return null;
  const at = finding?.at ?? null;
  const fallback = t(replays === null ? 'spared.searching' : 'verdict.advice.compare');
  const hasSteps = finding?.kind === 'unfixedCause' || report.outcome === 'lost';
  return (
    <SectionCard
      className="debrief-card verdict-advice"
      title={t(report.outcome === 'won' ? 'verdict.advice.forGold' : 'verdict.advice.toComplete')}
    >
      <p aria-live="polite">
        <CodeText text={finding === undefined ? fallback : formatFinding(finding, run)} />
        {hasSteps && ` ${t('verdict.advice.steps')}`}
      </p>
      {at !== null && (
        <div className="app-row">
          <ActionButton onPress={() => onShow(at)}>{t('verdict.advice.watch')}</ActionButton>
          {onRetry !== undefined && at > 0 && (
            <ActionButton onPress={() => void onRetry(Math.max(0, at - RETRY_LEAD_MS))}>
              {t('verdict.advice.retry')}
            </ActionButton>
          )}
        </div>
      )}
    </SectionCard>
  );
}
