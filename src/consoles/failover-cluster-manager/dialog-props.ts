import type { World } from '#domain';
import type { Session } from '#session';
import type { DialogRequest } from './model/dialog-request.ts';
import type { Activity, TaskRunner } from './model/task-runner.ts';

/** What every dialog and wizard of Failover Cluster Manager receives. */
export interface ManagerDialogProps {
  readonly session: Session;
  readonly node: string;
  readonly world: World;
  readonly commands: TaskRunner;
  readonly activity: Activity | null;
  /** Replaces this dialog with another one. */
  readonly onOpen: (request: DialogRequest) => void;
  readonly onClose: () => void;
}
