import type { StatusUpdate, World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';

/** Whether the status announces a fix although users are still affected. */
export const isPrematureStatus = (world: World, status: StatusUpdate['status']): boolean =>
  (status === 'monitoring' || status === 'resolved') && countAllAffectedUsers(world) > 0;
