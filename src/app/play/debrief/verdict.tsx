import { useTranslation } from 'react-i18next';
import type { DowntimeAccount, Medal, ScoreReport } from '#domain';
import { formatPercent } from '#i18n';
import { DAY_MS } from '#kernel';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatUserMinutes, type JudgedRun, listAnswers } from './verdict-text.ts';
import './verdict.css';

const signs: Readonly<Record<Medal, string>> = { gold: '✓', silver: '◆', bronze: '◆', none: '✕' };

/** Lists the answers to the four questions that decide the medal. */
export function Verdict({ run }: { readonly run: JudgedRun }) {
  const { t } = useTranslation('debrief');
  if (run.report.assessment === undefined) return <p className="app-notice">{t('verdict.earlierRules')}</p>;
  return (
    <SectionCard className="debrief-card" title={t('verdict.title')}>
      <ol className="verdict-answers">
        {listAnswers(run).map(({ question, limit, title, detail }) => (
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
