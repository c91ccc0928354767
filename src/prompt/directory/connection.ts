import {
  canReachDomainController,
  exceedsKerberosSkew,
  findNodeByName,
  getControllerName,
} from '#domain/selectors';
import type { WindowsErrorCode } from '../errors.ts';
import { locateController } from '../network/domain-controller.ts';
import type { ProgramContext } from '../prompt-types.ts';

/** Returns the error that prevents this server from using Active Directory (F-27, F-31), or null. */
export function findDirectoryError({
  world,
  at,
}: Pick<ProgramContext, 'world' | 'at'>): WindowsErrorCode | null {
  const node = findNodeByName(world, at.node);
  if (node?.domain == null || !canReachDomainController(world, node.id)) return 1355;
  return exceedsKerberosSkew(node) ? 1398 : null;
}

/** Returns the name of the domain controller that handles this server's requests. */
export function getLogonServerName({ world, at }: ProgramContext): string {
  const node = findNodeByName(world, at.node);
  const controller = node && locateController(world, node);
  return controller === undefined ? '' : getControllerName(world, controller);
}
