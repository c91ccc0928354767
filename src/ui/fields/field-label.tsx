import type { ReactNode } from 'react';
import { Label } from 'react-aria-components';

/**
 * A field label with a Windows-style trailing colon. CSS adds the colon, so it is not in the accessible name.
 */
export function FieldLabel({ text }: { text: string }): ReactNode {
  return (
    <Label className="c-label" data-ends={endsWithPunctuation(text) || undefined}>
      {text}
    </Label>
  );
}

export function endsWithPunctuation(text: string): boolean {
  return /[:?.]$/.test(text);
}

/** Removes a label's trailing colon so that the label can be used in a longer name. */
export function stripTrailingColon(text: string): string {
  return text.replace(/:$/, '');
}
