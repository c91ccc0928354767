import type { ClusterObject } from '../../cluster-administrator/model/cluster-object.ts';
import type { Task } from './task.ts';

/** A feature that the real console has, and the simulator does not. */
export type MissingFeature = 'virtualMachines' | 'sharedVolumes' | 'awareUpdating' | 'fileShares';

export type Question =
  'shutDownCluster' | 'destroyCluster' | 'removeRole' | 'removeResource' | 'evict' | 'clearQuarantine';

/** The dialogs that choose one node or disk. `group` is the role that the choice is for. */
export type Choice =
  | { readonly kind: 'move' | 'addStorage'; readonly group: string }
  | { readonly kind: 'forceStart' | 'addDisk' };

export type DialogRequest =
  | { readonly kind: 'validate'; readonly nodes: readonly string[]; readonly next?: DialogRequest }
  | { readonly kind: 'create' | 'addNode'; readonly nodes: readonly string[] }
  | { readonly kind: 'connect' | 'quorum' | 'role' | 'report' }
  | { readonly kind: 'choose'; readonly choice: Choice }
  | { readonly kind: 'remoteDesktop'; readonly node: string }
  | { readonly kind: 'dependencies'; readonly group: string }
  | { readonly kind: 'properties'; readonly object: ClusterObject }
  | { readonly kind: 'notSimulated'; readonly feature: MissingFeature }
  | { readonly kind: 'confirm'; readonly question: Question; readonly name: string; readonly task: Task };
