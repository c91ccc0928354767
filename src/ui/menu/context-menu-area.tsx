import type { ReactNode } from 'react';
import type { MenuEntry } from './menu-model.ts';
import { useContextMenu } from './use-context-menu.tsx';

export interface ContextMenuAreaProps {
  readonly entries: readonly MenuEntry[];
  /** The menu's accessible name. Defaults to "Context menu". */
  readonly label?: string;
  readonly children: ReactNode;
  readonly className?: string;
}

/** An area with a context menu. Lists and trees have their own `contextMenu` prop instead. */
export function ContextMenuArea({ entries, label, children, className }: ContextMenuAreaProps): ReactNode {
  const { props, menu } = useContextMenu(() => entries, label);
  return (
    <div className={className} {...props}>
      {children}
      {menu}
    </div>
  );
}
