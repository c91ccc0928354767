import type { DomainEvent } from '#domain';

/** A cluster network going down (`silent`) or recovering (`heard`). */
export interface NetworkStatusChange {
  readonly event: DomainEvent;
  readonly network: string;
  readonly turn: 'silent' | 'heard';
}

/**
 * Returns one entry per network failure and recovery, however often the nodes log it. A network has recovered
 * when a node regains communication with another, or when the interfaces of two nodes have come up, as
 * happens when a node rejoins.
 */
export function listNetworkStatusChanges(events: readonly DomainEvent[]): readonly NetworkStatusChange[] {
  const recoveredByNetwork = new Map<string, Set<string>>();
  const changes: NetworkStatusChange[] = [];
  for (const event of events) {
    if (event.type === 'network.down') {
      const { network } = event.data;
      if (!recoveredByNetwork.has(network)) changes.push({ event, network, turn: 'silent' });
      recoveredByNetwork.set(network, recoveredByNetwork.get(network) ?? new Set());
    } else if (event.type === 'interface.failed' || event.type === 'interface.unreachable') {
      recoveredByNetwork.get(event.data.network)?.delete(event.data.node);
    } else if (event.type === 'interface.up' || event.type === 'network.communicationRegained') {
      const { network, node, on } = event.data;
      const recovered = recoveredByNetwork.get(network);
      if (recovered === undefined) continue;
      recovered.add(node);
      // Regained communication means that the reporting node is reachable too.
      if (event.type === 'network.communicationRegained') recovered.add(on);
      if (recovered.size < 2) continue;
      recoveredByNetwork.delete(network);
      changes.push({ event, network, turn: 'heard' });
    }
  }
  return changes;
}
