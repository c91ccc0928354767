import type { World } from '#domain';
import {
  findNodeByName,
  findProtocolLogNode,
  getEvsIpAddress,
  listActiveHostHeaders,
  protocolSettings,
  rows,
} from '#domain/selectors';

/** The Web site of an Exchange Virtual Server. */
export interface WebSite {
  /** The name of the EVS. */
  readonly id: string;
  readonly icon: 'server';
  /** Null if the site listens on (All Unassigned). */
  readonly address: string | null;
  /** The host headers in the metabase, apart from the EVS's own name. */
  readonly hostHeaders: readonly string[];
}

/** Lists the Web sites that are running on a node (I-45). */
export function listWebSites(world: World, node: string): readonly WebSite[] {
  const computer = findNodeByName(world, node);
  return rows(world, 'evs')
    .filter((evs) => computer !== undefined && findProtocolLogNode(world, evs, 'http') === computer.id)
    .map((evs) => ({
      id: evs.name,
      icon: 'server',
      address: protocolSettings(evs, 'http').unassigned === true ? null : getEvsIpAddress(world, evs),
      hostHeaders: listActiveHostHeaders(evs).slice(1),
    }));
}
