import type { World } from '#domain';
import type { CommandRunner } from '../shared/use-commands.tsx';
import type { ManagerDialogRequest } from './manager-menu.ts';

/** Props shared by all System Manager dialogs. */
export interface ManagerDialogProps {
  readonly dialog: ManagerDialogRequest;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly open: (dialog: ManagerDialogRequest) => void;
  readonly onClose: () => void;
}
