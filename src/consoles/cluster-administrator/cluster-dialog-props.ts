import type { World } from '#domain';
import type { Session } from '#session';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';

/** Props shared by all Cluster Administrator dialogs. */
export interface ClusterDialogProps extends ConsoleDialogProps {
  readonly session: Session;
  /** The name of the server that the console runs on. */
  readonly node: string;
  readonly world: World;
}
