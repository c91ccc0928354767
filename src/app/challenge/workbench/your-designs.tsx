import { useTranslation } from 'react-i18next';
import type { ChallengeRules } from '#domain';
import { awardDesignMedal } from '#session';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { formatDesignScores } from '../../shell/design-scores-text.ts';
import { MedalBadge } from '../../shell/medal-badge.tsx';
import { AttemptsPlot } from '../results/attempts-plot.tsx';
import type { Attempts, ScoredAttempt } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';

/** Plots the attempts against the brief, and restores any of them. */
export function YourDesigns({ bench, attempts }: { readonly bench: Workbench; readonly attempts: Attempts }) {
  const { t } = useTranslation('challenge');
  const isInRacks = (number: number) => !attempts.isOutdated && number === attempts.shown?.number;
  const restore = ({ design, number }: ScoredAttempt) =>
    submitWithFeedback(bench.session, { type: 'loadDesign', design }, () =>
      t('designs.restored', { number }),
    );
  return (
    <Card as="section" className="challenge-card" aria-label={t('designs.title')}>
      <h2>{t('designs.title')}</h2>
      <AttemptsPlot
        level={bench.session.level}
        attempts={attempts.all}
        graded={attempts.isOutdated ? null : (attempts.shown?.design ?? null)}
        isPaused
      />
      {attempts.all.toReversed().map((attempt) => (
        <div key={attempt.number} className="challenge-attempt">
          <AttemptSummary attempt={attempt} rules={bench.rules} />
          <ActionButton
            size="small"
            aria-label={t('designs.restoreNamed', { number: attempt.number })}
            isDisabled={isInRacks(attempt.number)}
            onPress={() => restore(attempt)}
          >
            {t('designs.restore')}
          </ActionButton>
        </div>
      ))}
    </Card>
  );
}

export function AttemptSummary(props: { readonly attempt: ScoredAttempt; readonly rules: ChallengeRules }) {
  const { t } = useTranslation(['challenge', 'design-results']);
  const { number, scores } = props.attempt;
  return (
    <>
      <span className="challenge-attempt-text">
        <strong>{t('design-results:attempt', { number })}</strong>{' '}
        {scores === undefined ? t('top.untested') : formatDesignScores(scores)}
      </span>{' '}
      {scores !== undefined && <MedalBadge medal={awardDesignMedal(props.rules, scores)} />}
    </>
  );
}
