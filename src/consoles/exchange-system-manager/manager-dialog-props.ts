import type { World } from '#domain';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { ManagerDialogRequest } from './manager-menu.ts';

/** Props shared by all System Manager dialogs. */
export interface ManagerDialogProps extends ConsoleDialogProps {
  readonly dialog: ManagerDialogRequest;
  readonly world: World;
  readonly node: string;
  readonly open: (dialog: ManagerDialogRequest) => void;
}
