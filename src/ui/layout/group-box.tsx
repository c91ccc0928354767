import type { ReactNode } from 'react';

export interface GroupBoxProps {
  readonly label: string;
  readonly children: ReactNode;
}

/** An etched frame with a label in its top border. */
export function GroupBox({ label, children }: GroupBoxProps): ReactNode {
  return (
    <fieldset className="c-group">
      <legend>{label}</legend>
      {children}
    </fieldset>
  );
}
