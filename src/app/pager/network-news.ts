import type { DomainEvent } from '#domain';

/** A cluster network going down (`silent`) or recovering (`heard`). */
export interface NetworkNews {
  readonly event: DomainEvent;
  readonly network: string;
  readonly turn: 'silent' | 'heard';
}

/**
 * Returns one entry per network failure and recovery, however often the nodes log it. A network has recovered
 * when a node regains communication with another, or when the interfaces of two nodes have come up, as
 * happens when a node rejoins.
 */
export function networkNews(events: readonly DomainEvent[]): readonly NetworkNews[] {
  const backOn = new Map<string, Set<string>>();
  const news: NetworkNews[] = [];
  for (const event of events) {
    if (event.type === 'network.down') {
      const { network } = event.data;
      if (!backOn.has(network)) news.push({ event, network, turn: 'silent' });
      backOn.set(network, backOn.get(network) ?? new Set());
    } else if (event.type === 'interface.failed' || event.type === 'interface.unreachable') {
      backOn.get(event.data.network)?.delete(event.data.node);
    } else if (event.type === 'interface.up' || event.type === 'network.communicationRegained') {
      const { network, node, on } = event.data;
      const back = backOn.get(network);
      if (back === undefined) continue;
      back.add(node);
      // Regained communication means that the reporting node is reachable too.
      if (event.type === 'network.communicationRegained') back.add(on);
      if (back.size < 2) continue;
      backOn.delete(network);
      news.push({ event, network, turn: 'heard' });
    }
  }
  return news;
}
