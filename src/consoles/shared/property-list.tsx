import type { ReactNode } from 'react';
import { GroupBox } from '#ui';

export type LabelValuePairs = readonly (readonly [name: string, value: string])[];

/** A read-only list of labels and values. `className` controls the layout. */
export function PropertyList(props: {
  readonly className: string;
  readonly entries: LabelValuePairs;
}): ReactNode {
  return (
    <dl className={props.className}>
      {props.entries.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A `PropertyList` inside a labeled group box. */
export function PropertyGroup({
  label,
  ...list
}: { readonly label: string } & Parameters<typeof PropertyList>[0]): ReactNode {
  return (
    <GroupBox label={label}>
      <PropertyList {...list} />
    </GroupBox>
  );
}
