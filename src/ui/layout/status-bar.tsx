import type { ReactNode } from 'react';

export interface StatusBarProps {
  /** The content of each panel, from left to right. The first panel fills the remaining space. */
  readonly parts: readonly ReactNode[];
}

export function StatusBar({ parts }: StatusBarProps): ReactNode {
  return (
    <footer className="c-statusbar">
      {parts.map((part, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: panels are identified by their position
        <div key={index} className="c-statusbar-part">
          {part}
        </div>
      ))}
    </footer>
  );
}
