import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Trial } from '#session';
import { ActionButton, ToggleButton } from '../../shell/controls/button.tsx';
import { ToneIcon } from '../../shell/tone.tsx';
import { describeCovered, describePart, describeResult, formatPart, getFailureKey } from './trial-text.ts';
import '../../shell/data-table.css';
import './failure-test.css';

interface FailureTableProps<T extends Trial> {
  /** The world that was tested. */
  readonly world: World;
  /** The rows, in display order. */
  readonly trials: readonly T[];
  readonly selected: T | null;
  readonly onSelect: (trial: T) => void;
  readonly extraColumn?: { readonly title: string; readonly render: (trial: T) => ReactNode };
  /** Identifies a row if the same failure occurs in several. */
  readonly keyOf?: (trial: T) => string;
  /** Names the state in which the part failed, unless that is normal operation. */
  readonly describeState?: (trial: T) => string | null;
}

const focusPlayback = () => document.querySelector<HTMLElement>('.failure-controls button')?.focus();

/** Lists the results of a failure test. */
export function FailureTable<T extends Trial>(props: FailureTableProps<T>) {
  const { t } = useTranslation('failure-test');
  const { world, selected, onSelect, extraColumn, keyOf = getFailureKey } = props;
  return (
    <table className="data-table failure-table" aria-label={t('title')}>
      <thead>
        <tr>
          <th scope="col">{t('column.failure')}</th>
          <th scope="col">{t('column.result')}</th>
          {extraColumn && <th scope="col">{extraColumn.title}</th>}
          <th scope="col">
            <span className="u-hidden">{t('column.watch')}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {props.trials.map((trial) => {
          const [part, result] = [describePart(world, trial.part), describeResult(world, trial)];
          const state = props.describeState?.(trial) ?? null;
          const isSelected = selected !== null && keyOf(selected) === keyOf(trial);
          return (
            // The button is the keyboard alternative to clicking the row.
            <tr key={keyOf(trial)} data-selected={isSelected} onClick={() => onSelect(trial)}>
              <th scope="row">
                {part.text} {part.detail !== null && <small>{part.detail}</small>}{' '}
                {state !== null && <small>{state}</small>}{' '}
                {trial.covers !== undefined && <small>{describeCovered(trial)}</small>}
              </th>
              <td data-tone={result.tone}>
                <ToneIcon tone={result.tone} />
                {result.text} {result.detail !== null && <small>{result.detail}</small>}
              </td>
              {extraColumn && <td>{extraColumn.render(trial)}</td>}
              <td className="failure-action">
                <ToggleButton
                  kind="quiet"
                  size="small"
                  isSelected={isSelected}
                  onPress={() => onSelect(trial)}
                  aria-label={t('watch.label', {
                    part: `${formatPart(world, trial.part)} ${state ?? ''}`.trim(),
                  })}
                >
                  {t('watch.open')}
                </ToggleButton>
                {isSelected && (
                  <ActionButton className="failure-skip" size="small" onPress={focusPlayback}>
                    {t('watch.skip')}
                  </ActionButton>
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
