import type { ReactNode } from 'react';
import { Label } from 'react-aria-components';

/**
 * A field label with a Windows-style trailing colon. CSS adds the colon, so it is not in the accessible name.
 */
export function FieldLabel({ text }: { text: string }): ReactNode {
  return (
    <Label className="c-label" data-ends={endsItself(text) || undefined}>
      {text}
    </Label>
  );
}

export function endsItself(text: string): boolean {
  return /[:?.]$/.test(text);
}

/** Removes a label's trailing colon so that the label can be used in a longer name. */
export function bareLabel(text: string): string {
  return text.replace(/:$/, '');
}
