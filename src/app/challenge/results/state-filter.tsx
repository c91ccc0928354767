import { useTranslation } from 'react-i18next';
import type { RatedTrial } from '#session';
import { SelectField } from '../../shell/controls/field.tsx';

const stateOf = ({ maintenance }: RatedTrial): string =>
  maintenance ? `maintenance:${maintenance.id}` : 'normal';

/** Returns the trials that ran in a state. If none did, as with the empty state, returns all of them. */
export function filterByState(trials: readonly RatedTrial[], state: string): readonly RatedTrial[] {
  const matching = trials.filter((trial) => stateOf(trial) === state);
  return matching.length > 0 ? matching : trials;
}

/** Selects normal operation or a maintenance state. Renders nothing if the trials ran in only one state. */
export function StateFilter(props: {
  readonly trials: readonly RatedTrial[];
  readonly value: string;
  readonly onChange: (state: string) => void;
}) {
  const { t } = useTranslation('design-results');
  const states = new Map(props.trials.map((trial) => [stateOf(trial), trial.maintenance]));
  if (states.size < 2) return null;
  return (
    <SelectField
      className="design-state-filter"
      label={t('stateFilter.label')}
      isInline
      value={props.value}
      options={[
        { id: '', label: t('stateFilter.all') },
        ...[...states].map(([id, maintenance]) => ({
          id,
          label: maintenance
            ? t('stateFilter.maintenance', { device: maintenance.device })
            : t('stateFilter.normal'),
        })),
      ]}
      onChange={props.onChange}
    />
  );
}
