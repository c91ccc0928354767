import type { Design } from '#domain';
import { completeDescription, type DescribedCluster, getDefaultServiceName } from '#levels';
import { type DesignParts, listExchangeNodes } from './design-parts.ts';

/** The order in which a design's cluster is built. It decides who owns the quorum and when health checks run. */
export interface BuildOrder {
  /** The first node creates the cluster. It is an active node, which must reach the disks. */
  readonly nodes: readonly string[];
  /** The indexes of the sheet's virtual servers. */
  readonly rows: readonly number[];
}

/** Describes a design with the default addresses. Stored console changes depend on the order of the nodes. */
export function describeDesign(design: Design, parts: DesignParts): DescribedCluster {
  const toHosts = (names: Iterable<string>) => [...names].map((name) => ({ name }));
  return completeDescription({
    controllers: toHosts(parts.controllers),
    cluster: { quorum: design.sheet.quorum === 'disk' ? 'disk' : 'majority' },
    nodes: toHosts(new Set([...listExchangeNodes(design).slice(0, 1), ...parts.nodes])),
    services: toHosts(design.sheet.virtualServers.map((_, index) => getDefaultServiceName(index))),
    frontEnds: toHosts(parts.frontEnds),
  });
}

/** Follows the positions in the racks, so that the order of rows and purchases cannot affect a score. */
export function getBuildOrder(design: Design, parts: DesignParts): BuildOrder {
  const active = design.sheet.virtualServers.map(({ activeNode }) => activeNode);
  const nodes = parts.all
    .filter(({ name }) => parts.nodes.includes(name))
    .toSorted((a, b) => Number(a.rack > b.rack) - Number(a.rack < b.rack) || b.unit - a.unit)
    .map(({ name }) => name);
  const activeNodes = nodes.filter((name) => active.includes(name));
  return {
    nodes: [...new Set([...activeNodes.slice(0, 1), ...nodes])],
    rows: activeNodes.map((name) => active.indexOf(name)),
  };
}
