import { type ReactNode, useId } from 'react';
import './segmented-control.css';

interface SegmentedControlProps<Id extends string> {
  readonly label: string;
  readonly segments: readonly {
    readonly id: Id;
    readonly label: string;
    /** Content to display instead of the label, which then becomes the tooltip. */
    readonly content?: ReactNode;
  }[];
  readonly value: Id | null;
  readonly onChange: (id: Id) => void;
}

/** A row of option buttons for a setting such as the speed. The arrow keys change the selection. */
export function SegmentedControl<Id extends string>(props: SegmentedControlProps<Id>) {
  const name = useId();
  return (
    <div className="app-segments" role="radiogroup" aria-label={props.label}>
      {props.segments.map(({ id, label, content }) => (
        <label key={id} className="app-segment" title={content === undefined ? undefined : label}>
          <input
            type="radio"
            name={name}
            value={id}
            aria-label={label}
            checked={id === props.value}
            onChange={() => props.onChange(id)}
            // A segment looks like a button, so Enter selects it too.
            onKeyDown={({ key }) => key === 'Enter' && props.onChange(id)}
          />
          {content ?? label}
        </label>
      ))}
    </div>
  );
}
