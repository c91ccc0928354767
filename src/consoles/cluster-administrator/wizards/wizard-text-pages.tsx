import type { ReactNode } from 'react';

/** A wizard's introduction page. Each line of `lines` becomes a paragraph. */
export function WelcomePage({ lines }: { lines: string }): ReactNode {
  return <Paragraphs lines={lines} />;
}

/** A wizard's final page. Each line of `lines` becomes a paragraph, followed by `children`. */
export function CompletingPage({ lines, children }: { lines: string; children?: ReactNode }): ReactNode {
  return (
    <>
      <Paragraphs lines={lines} />
      {children}
    </>
  );
}

function Paragraphs({ lines }: { lines: string }): ReactNode {
  return lines.split('\n').map((line) => <p key={line}>{line}</p>);
}
