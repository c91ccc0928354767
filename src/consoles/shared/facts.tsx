import type { ReactNode } from 'react';
import { GroupBox } from '#ui';

export type FactLines = readonly (readonly [name: string, value: string])[];

/** A read-only list of labels and values. `className` controls the layout. */
export function FactList(props: { readonly className: string; readonly facts: FactLines }): ReactNode {
  return (
    <dl className={props.className}>
      {props.facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A `PropertyList` inside a labeled group box. */
export function FactGroup({
  label,
  ...list
}: { readonly label: string } & Parameters<typeof FactList>[0]): ReactNode {
  return (
    <GroupBox label={label}>
      <FactList {...list} />
    </GroupBox>
  );
}
