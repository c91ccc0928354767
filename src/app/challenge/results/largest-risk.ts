import type { World } from '#domain';
import { formatDuration, formatNumber, formatPercent, t } from '#i18n';
import { formatPortName } from '#report';
import type { RatedTrial } from '#session';
import type { DesignTest } from '../../game/design-scores/design-tests.ts';
import { getFailureKey } from '../../play/failure-test/trial-text.ts';
import { formatDowntime } from '../../shell/design-scores-text.ts';
import { describeOutageCause } from './outage-cause.ts';

/** Returns the world from which a trial started. */
export const findTrialWorld = (
  { states }: Pick<DesignTest, 'states'>,
  trial: RatedTrial,
): World | undefined => states.find(({ maintenance }) => maintenance?.id === trial.maintenance?.id)?.fork;

/** Lists the trials that started from the same state as this one. */
export const listStateTrials = (
  { trials }: Pick<DesignTest, 'trials'>,
  trial: RatedTrial,
): readonly RatedTrial[] => trials.filter(({ maintenance }) => maintenance?.id === trial.maintenance?.id);

/** Sorts trials by their contribution to the expected downtime, largest first. */
const sortByRisk = (trials: readonly RatedTrial[]): readonly RatedTrial[] =>
  trials.toSorted((a, b) => b.minutesPerYear - a.minutesPerYear);

/** Returns the trials that interrupt service, largest risk first. */
export const listHarmfulTrials = (trials: readonly RatedTrial[]): readonly RatedTrial[] =>
  sortByRisk(trials.filter(({ outages }) => outages.length > 0));

/** Ranks failures like `sortByRisk`, but adds the downtime of each failure in all states to its worst trial. */
export function listRisks(trials: readonly RatedTrial[]): readonly RatedTrial[] {
  const risks = new Map<string, RatedTrial>();
  for (const trial of sortByRisk(trials)) {
    const worst = risks.get(getFailureKey(trial));
    const minutesPerYear = (worst?.minutesPerYear ?? 0) + trial.minutesPerYear;
    risks.set(getFailureKey(trial), { ...(worst ?? trial), minutesPerYear });
  }
  return sortByRisk([...risks.values()]);
}

/** States a failure rate as a frequency, such as "once in 4 years". */
export function formatFailureRate(perYear: number): string {
  if (perYear === 0) return t('design-results:rate.never');
  const value = perYear >= 1 ? perYear : Math.round(10 / perYear) / 10;
  const number = formatNumber(value, Number.isInteger(value) ? 0 : 1);
  return t(`design-results:rate.${perYear >= 1 ? 'often' : 'rare'}`, { count: value, number });
}

function explainCause(world: World, trial: RatedTrial): string {
  const { part, outages } = trial;
  const duration = formatDuration(Math.max(...outages.map(({ durationMs }) => durationMs)));
  const name =
    part.kind === 'cable'
      ? t('design-results:risk.cableName', {
          from: formatPortName(world, part.from),
          to: formatPortName(world, part.to),
        })
      : part.kind === 'disk'
        ? t('design-results:risk.diskName', { letter: part.letter })
        : part.name;
  if (trial.recovered) return t('design-results:risk.recovers', { name, duration });
  const result = t(`design-results:risk.${part.kind === 'site' ? 'site' : 'device'}`, { name });
  return [result, ...describeOutageCause(world, trial)].join(' ');
}

/** Explains why a failure causes downtime, and how much. */
export function explainRisk(test: Pick<DesignTest, 'states' | 'trials'>, trial: RatedTrial): string {
  const world = findTrialWorld(test, trial);
  const total = test.trials.reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0);
  const isSum = test.trials.some(
    (one) =>
      getFailureKey(one) === getFailureKey(trial) &&
      one.minutesPerYear > 0 &&
      one.maintenance?.id !== trial.maintenance?.id,
  );
  const percent = Math.round((100 * trial.minutesPerYear) / (total || 1));
  const weight = t(`design-results:risk.${isSum ? 'weightInAllStates' : 'weight'}`, {
    rate: formatFailureRate(trial.failuresPerYear),
    downtime: formatDowntime(trial.minutesPerYear),
    share: percent === 0 ? `< ${formatPercent(0.01, 0)}` : formatPercent(percent / 100, 0),
  });
  const state =
    trial.maintenance && t('design-results:risk.maintenance', { device: trial.maintenance.device });
  return [world ? explainCause(world, trial) : [], state ?? [], weight].flat().join(' ');
}
