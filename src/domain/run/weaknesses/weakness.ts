import type { ResumeNode } from '../../cluster/commands/resume-node.ts';
import type { SetGroupProperties } from '../../cluster/commands/set-group-properties.ts';
import type { SetNetworkProperties } from '../../cluster/commands/set-network-properties.ts';
import type { SetResourceProperties } from '../../cluster/commands/set-resource-properties.ts';
import type { StartClusterService } from '../../cluster/commands/start-cluster-service.ts';
import type { World } from '../../core/world.ts';
import type { InstallExchange } from '../../exchange/commands/install-exchange.ts';
import type { InstallExchangeServicePack } from '../../exchange/commands/install-exchange-service-pack.ts';
import type { SetServiceStartType } from '../../exchange/commands/set-service-start-type.ts';
import type { ConnectCable } from '../../hardware/commands/connect-cable.ts';
import type { DisconnectCable } from '../../hardware/commands/disconnect-cable.ts';
import type { InstallWindowsComponents } from '../../windows/commands/install-windows-components.ts';
import type { PressPowerButton } from '../../windows/commands/press-power-button.ts';

/** A command that can fix a weakness. */
export type RemedyCommand =
  | ConnectCable
  | DisconnectCable
  | InstallExchange
  | InstallExchangeServicePack
  | InstallWindowsComponents
  | PressPowerButton
  | ResumeNode
  | SetGroupProperties
  | SetNetworkProperties
  | SetResourceProperties
  | SetServiceStartType
  | StartClusterService;

/** Defines how to detect and fix one kind of weakness. */
export interface WeaknessSpec {
  /** Returns the names of the nodes, devices, networks, groups or resources that have this weakness. */
  readonly standing: (world: World) => readonly string[];
  /**
   * Returns the commands that fix the weakness, in order, or an empty list if no fix is available. For a fix
   * that takes time, call this again until the weakness is resolved.
   */
  readonly remedy: (world: World, subject: string) => readonly RemedyCommand[];
}
