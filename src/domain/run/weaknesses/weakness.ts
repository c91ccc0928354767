import type { ResumeNode } from '../../cluster/commands/resume-node.ts';
import type { SetGroupProperties } from '../../cluster/commands/set-group-properties.ts';
import type { SetNetworkProperties } from '../../cluster/commands/set-network-properties.ts';
import type { SetResourceProperties } from '../../cluster/commands/set-resource-properties.ts';
import type { StartClusterService } from '../../cluster/commands/start-cluster-service.ts';
import type { World } from '../../core/world.ts';
import type { InstallExchange } from '../../exchange/commands/install-exchange.ts';
import type { SetServiceStartType } from '../../exchange/commands/set-service-start-type.ts';
import type { ConnectCable } from '../../hardware/commands/connect-cable.ts';
import type { DisconnectCable } from '../../hardware/commands/disconnect-cable.ts';
import type { InstallWindowsComponents } from '../../windows/commands/install-windows-components.ts';
import type { PressPowerButton } from '../../windows/commands/press-power-button.ts';

/** Kinds of weakness: nobody feels them until the next failure. `docs/weaknesses.md` says what each of them is. */
export type WeaknessId =
  | 'nodePaused'
  | 'nodeOff'
  | 'serviceStopped'
  | 'exchangeMissing'
  | 'ownerExcluded'
  | 'protocolDisabled'
  | 'singleFeed'
  | 'singlePath'
  | 'heartbeatsOff'
  | 'restartOff'
  | 'groupUnaffected'
  | 'failoverOff'
  | 'failbackAtOnce';

/** Commands that mend weaknesses. */
export type Remedy =
  | ConnectCable
  | DisconnectCable
  | InstallExchange
  | InstallWindowsComponents
  | PressPowerButton
  | ResumeNode
  | SetGroupProperties
  | SetNetworkProperties
  | SetResourceProperties
  | SetServiceStartType
  | StartClusterService;

/** One kind of weakness: where it stands, and what an administrator would do about it. */
export interface WeaknessSpec {
  /** Names of the nodes, devices, networks, groups or resources that have it. */
  readonly standing: (world: World) => readonly string[];
  /** The commands in their order; what takes time is asked for again until the weakness is gone. Empty: nothing at hand mends it. */
  readonly remedy: (world: World, subject: string) => readonly Remedy[];
}
