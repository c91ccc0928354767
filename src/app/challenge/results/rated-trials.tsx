import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { RatedTrial } from '#session';
import { FailureTable } from '../../play/failure-test/failure-table.tsx';
import { getFailureKey } from '../../play/failure-test/trial-text.ts';
import { formatMinutes } from '../../shell/design-scores-text.ts';
import { listHarmfulTrials } from './largest-risk.ts';
import { filterByState, StateFilter } from './state-filter.tsx';
import './design-results.css';

const getTrialKey = (trial: RatedTrial): string => `${trial.maintenance?.id ?? ''} ${getFailureKey(trial)}`;

/** Lists a design's failures by their share of the downtime. Those that affect nobody open on request. */
export function RatedTrials(props: {
  readonly world: World;
  readonly trials: readonly RatedTrial[];
  readonly selected: RatedTrial | null;
  readonly onSelect: (trial: RatedTrial) => void;
}) {
  const { t } = useTranslation('design-results');
  const [state, setState] = useState('');
  const [showsHarmless, setShowsHarmless] = useState(false);
  const trials = filterByState(props.trials, state);
  const harmful = listHarmfulTrials(trials);
  const harmless = trials.filter(({ outages }) => outages.length === 0);
  const largest = harmful[0]?.minutesPerYear || 1;
  const render = ({ minutesPerYear }: RatedTrial) => (
    <span className="design-minutes">
      <span>{formatMinutes(minutesPerYear)}</span>
      <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
        <rect width={minutesPerYear / largest} height={1} />
      </svg>
    </span>
  );
  const describeState = ({ maintenance }: RatedTrial) =>
    maintenance && t('trials.maintenance', { device: maintenance.device });
  const table = {
    ...props,
    keyOf: getTrialKey,
    describeState,
    extraColumn: { title: t('trials.minutes'), render },
  };
  return (
    <div className="design-trials">
      <StateFilter trials={props.trials} value={state} onChange={setState} />
      {harmful.length > 0 && <FailureTable {...table} trials={harmful} />}
      {harmless.length > 0 && (
        <details open={showsHarmless} onToggle={({ currentTarget }) => setShowsHarmless(currentTarget.open)}>
          <summary>{t('trials.harmless', { count: harmless.length })}</summary>
          {showsHarmless && <FailureTable {...table} trials={harmless} />}
        </details>
      )}
    </div>
  );
}
