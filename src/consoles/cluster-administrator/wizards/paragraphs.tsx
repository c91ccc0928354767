import type { ReactNode } from 'react';

/** Shows each line of a wizard's text as a paragraph. */
export function Paragraphs({ lines }: { lines: string }): ReactNode {
  return lines.split('\n').map((line) => <p key={line}>{line}</p>);
}
