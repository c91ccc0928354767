import type { ReactNode } from 'react';
import { ProgressBar as AriaProgressBar, Label } from 'react-aria-components';

export interface ProgressBarProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  /** Progress from 0 to 1, or null if it is indeterminate. */
  readonly value: number | null;
  /** Text announced instead of the percentage, such as "Log 3 of 14". */
  readonly valueText?: string;
}

/** A classic Windows segmented progress bar. */
export function ProgressBar(props: ProgressBarProps): ReactNode {
  const { value } = props;
  return (
    <AriaProgressBar
      className="c-progress"
      minValue={0}
      maxValue={1}
      value={value ?? 0}
      isIndeterminate={value === null}
      {...(props.valueText === undefined ? {} : { valueLabel: props.valueText })}
    >
      <Label className={props.isLabelHidden ? 'u-hidden' : 'c-label'}>{props.label}</Label>
      <div className="c-progress-track c-sunken-thin">
        <div
          className="c-progress-fill"
          data-indeterminate={value === null || undefined}
          style={{ inlineSize: value === null ? '30%' : `${Math.round(value * 100)}%` }}
        />
      </div>
    </AriaProgressBar>
  );
}
