import type { ExchangeVirtualServer, World } from '#domain';
import {
  answersToOwaName,
  findNodeByName,
  findProtocolLogNode,
  getEvsIpAddress,
  isProtocolAvailable,
  listActiveHostHeaders,
  mailServiceState,
  meetsSslRequirement,
  protocolSettings,
  rows,
  sameName,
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

/** Whether a node is a front-end server, which provides Outlook Web Access on its default Web site (B-30). */
export const hasFrontEndSite = ({ frontEnds = [] }: World, node: string): boolean =>
  frontEnds.some((name) => sameName(name, node));

type BrowseResult = 'opens' | 'timeout' | 'unavailable' | 'noWebSite' | 'sslRequired';

function getBackEndResult(world: World, evs: ExchangeVirtualServer): BrowseResult {
  if (!isProtocolAvailable(world, evs.id, 'Microsoft Exchange HTTP Server Instance')) return 'unavailable';
  if (!answersToOwaName(world, evs)) return 'noWebSite';
  if (!meetsSslRequirement(world, evs)) return 'sslRequired';
  return mailServiceState(world, evs.id) === 'down' ? 'unavailable' : 'opens';
}

/**
 * Opens a mailbox on each EVS through a front-end server's own address, which bypasses NLB (I-45, J-27, J-36).
 */
export function browseFrontEnd(
  world: World,
  node: string,
): readonly { readonly evs: string; readonly result: BrowseResult }[] {
  const isHung = findNodeByName(world, node)?.webHung === true;
  return rows(world, 'evs').map((evs) => ({
    evs: evs.name,
    result: isHung ? 'timeout' : getBackEndResult(world, evs),
  }));
}
