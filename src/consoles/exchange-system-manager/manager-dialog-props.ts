import type { World } from '#domain';
import type { Commands } from '../shared/use-commands.tsx';
import type { OpenDialog } from './manager-menu.ts';

/** Props shared by all System Manager dialogs. */
export interface ManagerDialogProps {
  readonly dialog: OpenDialog;
  readonly world: World;
  readonly node: string;
  readonly commands: Commands;
  readonly open: (dialog: OpenDialog) => void;
  readonly onClose: () => void;
}
