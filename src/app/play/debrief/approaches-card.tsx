import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { formatNumber } from '#i18n';
import type { LevelText } from '#levels';
import type { ApproachComparison, ApproachOutcome } from '#session';
import { CodeText } from '../../shell/code-text.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatUserMinutes } from './verdict-text.ts';
import './approaches-card.css';

interface Props {
  readonly text: LevelText | null | undefined;
  readonly report: ScoreReport;
  /** The downtime from an instructor's faults, which the other approaches do not face. */
  readonly injectedUserMs: number;
  readonly approaches: ApproachComparison | null;
  /** The ID of the common mistake that the run most resembles, if any. */
  readonly closestMistake: string | null;
}

/** Compares the run with other approaches. Hidden until the run ends. */
export function ApproachesCard({ text, report, injectedUserMs, approaches, closestMistake }: Props) {
  const { t } = useTranslation('debrief');
  if (report.outcome === 'running' || approaches === null) return null;
  return (
    <SectionCard className="debrief-card" title={t('case.costs')}>
      <DowntimeComparison text={text} report={report} answers={approaches} closestMistake={closestMistake} />
      {injectedUserMs > 0 && (
        <p className="debrief-when">
          {t('case.includingInjected', { minutes: formatUserMinutes(injectedUserMs) })}
        </p>
      )}
    </SectionCard>
  );
}

/** A bar chart of downtime for the trainee's run, the reference solution and plausible wrong approaches. */
function DowntimeComparison({
  text,
  report,
  answers,
  closestMistake,
}: Pick<Props, 'text' | 'report' | 'closestMistake'> & { readonly answers: ApproachComparison }) {
  const { t } = useTranslation('debrief');
  const { right, tempting } = answers;
  const own = { lostUserMs: report.lostUserMs, isWon: report.outcome === 'won' };
  const testsUserMs = report.assessment?.downtime?.testsUserMs ?? 0;
  const minutes = formatNumber(testsUserMs / USER_MS_PER_MINUTE, 0);
  const maxMs = Math.max(1, ...[own, right, ...tempting].map(({ lostUserMs }) => lostUserMs));
  return (
    <ul className="case-costs" aria-label={t('case.costs')}>
      <DowntimeBar
        kind="own"
        cost={own}
        maxMs={maxMs}
        why={testsUserMs > 0 ? t('case.includingTests', { minutes }) : undefined}
      />
      <DowntimeBar kind="right" cost={right} maxMs={maxMs} />
      {tempting.map((one) => (
        <DowntimeBar
          key={one.id}
          kind={one.id === closestMistake ? 'closest' : 'tempting'}
          cost={one}
          maxMs={maxMs}
          why={text?.tempting?.[one.id]}
          lang={text?.lang}
        />
      ))}
    </ul>
  );
}

function DowntimeBar(props: {
  readonly kind: 'own' | 'right' | 'tempting' | 'closest';
  readonly cost: ApproachOutcome;
  readonly maxMs: number;
  readonly why?: string | undefined;
  readonly lang?: string | undefined;
}) {
  const { t } = useTranslation('debrief');
  const { kind, cost, maxMs, why } = props;
  const minutes = formatNumber(cost.lostUserMs / USER_MS_PER_MINUTE, 0);
  return (
    <li data-kind={kind}>
      <p>
        <strong>{t(`case.answer.${kind}`)}</strong> {t(cost.isWon ? 'case.won' : 'case.lost', { minutes })}
      </p>
      <span className="case-bar" style={{ inlineSize: `${(100 * cost.lostUserMs) / maxMs}%` }} />
      {why !== undefined && (
        <p className="app-text" lang={props.lang}>
          <CodeText text={why} />
        </p>
      )}
    </li>
  );
}
