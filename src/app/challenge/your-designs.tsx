import { useTranslation } from 'react-i18next';
import type { ChallengeRules } from '#domain';
import { awardDesignMedal } from '#session';
import { DesignPlot } from '../design-results/design-plot.tsx';
import type { PlotPoint } from '../design-results/plot-layout.ts';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';
import { formatDollars, formatDowntime } from '../shell/design-scores-text.ts';
import { MedalBadge } from '../shell/medal-badge.tsx';
import { SmallButton } from './controls.tsx';
import type { Attempts, ScoredAttempt } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';

/** Plots the attempts against the brief, and restores any of them. */
export function YourDesigns({ bench, attempts }: { readonly bench: Workbench; readonly attempts: Attempts }) {
  const { t } = useTranslation('challenge');
  const isInRacks = (number: number) => !attempts.isOutdated && number === attempts.shown?.number;
  const points = attempts.all.flatMap(({ number, scores }): readonly PlotPoint[] => {
    const kind = isInRacks(number) ? 'current' : 'attempt';
    return scores === undefined
      ? []
      : [{ id: String(number), label: t('designs.name', { number }), kind, scores }];
  });
  const restore = ({ design, number }: ScoredAttempt) =>
    submitWithFeedback(bench.session, { type: 'loadDesign', design }, () =>
      t('designs.restored', { number }),
    );
  return (
    <section className="app-card challenge-card" aria-label={t('designs.title')}>
      <h2>{t('designs.title')}</h2>
      <DesignPlot goal={bench.rules} points={points} />
      {attempts.all.toReversed().map((attempt) => (
        <div key={attempt.number} className="challenge-attempt">
          <AttemptSummary attempt={attempt} rules={bench.rules} />
          <SmallButton
            label={t('designs.restoreNamed', { number: attempt.number })}
            isDisabled={isInRacks(attempt.number)}
            onClick={() => restore(attempt)}
          >
            {t('designs.restore')}
          </SmallButton>
        </div>
      ))}
    </section>
  );
}

export function AttemptSummary(props: { readonly attempt: ScoredAttempt; readonly rules: ChallengeRules }) {
  const { t } = useTranslation('challenge');
  const { number, scores } = props.attempt;
  return (
    <>
      <span className="challenge-attempt-text">
        <strong>{t('designs.name', { number })}</strong>{' '}
        {scores === undefined
          ? t('top.untested')
          : `${formatDollars(scores.cost)} · ${formatDowntime(scores.downtimeMinutes)}`}
      </span>{' '}
      {scores !== undefined && <MedalBadge medal={awardDesignMedal(props.rules, scores)} />}
    </>
  );
}
