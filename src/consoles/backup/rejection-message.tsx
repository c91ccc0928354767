import type { ReactNode } from 'react';
import { Icon } from '#ui';

/** Explains why the engine would reject the command that the user is preparing. */
export function RejectionMessage({ text }: { readonly text: string }): ReactNode {
  if (text === '') return null;
  return (
    <p className="k-warnings bk-rejection" role="alert">
      <Icon name="event-error" />
      <span>{text}</span>
    </p>
  );
}
