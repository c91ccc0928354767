import type { World } from '#domain';
import type { Session } from '#session';
import type { CommandRunner } from '../shared/use-commands.tsx';

/** Props shared by all Cluster Administrator dialogs. */
export interface ClusterDialogProps {
  readonly session: Session;
  /** The name of the server that the console runs on. */
  readonly node: string;
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}
