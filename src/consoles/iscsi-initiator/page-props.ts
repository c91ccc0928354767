import type { ComputerNode, World } from '#domain';
import type { CommandRunner } from '../shared/use-commands.tsx';

/** Props shared by all iSCSI Initiator tabs. */
export interface PageProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly commands: CommandRunner;
}
