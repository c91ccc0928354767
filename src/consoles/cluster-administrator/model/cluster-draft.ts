import type { Command, CommandResult, Resource, World } from '#domain';
import { rows } from '#domain/selectors';

/** The editable values on the cluster's property sheet (U-30). */
export interface ClusterDraft {
  readonly name: string;
  /** The name of the quorum resource. */
  readonly quorum: string;
  readonly maxLogSizeKb: number;
  /** All network names, highest priority first. The sheet lists only networks enabled for internal use. */
  readonly networks: readonly string[];
}

/** Returns the sheet's initial values, or null if there is no cluster. */
export function createClusterDraft(world: World): ClusterDraft | null {
  const { cluster } = world;
  if (cluster === null) return null;
  const quorum =
    cluster.quorumResource === null ? undefined : world.entities.resource[cluster.quorumResource];
  return {
    name: cluster.name,
    quorum: quorum?.name ?? '',
    maxLogSizeKb: cluster.quorumLog.maxSizeKb,
    networks: cluster.networkPriority.flatMap((id) => world.entities.network[id]?.name ?? []),
  };
}

/** Returns the commands that apply the changed values. A rename comes last. */
export function clusterDraftToCommands(world: World, draft: ClusterDraft): readonly Command[] {
  const before = createClusterDraft(world);
  if (before === null) return [];
  const name = draft.name.trim();
  const changesQuorum = draft.quorum !== before.quorum || draft.maxLogSizeKb !== before.maxLogSizeKb;
  const commands: readonly (Command | null)[] = [
    changesQuorum && draft.quorum !== ''
      ? { type: 'setQuorum', resource: draft.quorum, maxLogSizeKb: draft.maxLogSizeKb }
      : null,
    draft.networks.join('\n') === before.networks.join('\n')
      ? null
      : { type: 'setNetworkPriority', networks: [...draft.networks] },
    name === before.name ? null : { type: 'renameCluster', name },
  ];
  return commands.filter((command) => command !== null);
}

/** Lists the resources whose type can hold the quorum, even if they are currently offline. */
export function listQuorumCapableResources(
  world: World,
  query: (command: Command) => CommandResult,
): readonly Resource[] {
  return rows(world, 'resource').filter((resource) => {
    const result = query({ type: 'setQuorum', resource: resource.name });
    return result.ok || result.reason !== 'quorum.typeCannot';
  });
}

/** Lists the names of the networks that carry internal cluster traffic, in the draft's order (W-38). */
export function listInternalNetworkNames(world: World, draft: ClusterDraft): readonly string[] {
  const internal = rows(world, 'network').filter(({ role }) => role === 'internal' || role === 'all');
  return draft.networks.filter((name) => internal.some((network) => network.name === name));
}

/** Swaps a network with its previous (-1) or next (1) neighbor in `listed`. Unlisted networks do not move. */
export function shiftNetworkPriority(
  networks: readonly string[],
  listed: readonly string[],
  name: string,
  step: -1 | 1,
): readonly string[] {
  const other = listed[listed.indexOf(name) + step];
  if (!listed.includes(name) || other === undefined) return networks;
  const swap: Readonly<Record<string, string>> = { [name]: other, [other]: name };
  return networks.map((each) => swap[each] ?? each);
}
