import type { ReactNode } from 'react';

export interface ConsoleFrameProps {
  readonly menuBar?: ReactNode;
  readonly toolBar?: ReactNode;
  readonly statusBar?: ReactNode;
  readonly children: ReactNode;
}

/** The standard console layout, with a menu bar, toolbar, main content and status bar. */
export function ConsoleFrame({ menuBar, toolBar, statusBar, children }: ConsoleFrameProps): ReactNode {
  return (
    <div className="c-console">
      {menuBar}
      {toolBar}
      <div className="c-console-main">{children}</div>
      {statusBar}
    </div>
  );
}
