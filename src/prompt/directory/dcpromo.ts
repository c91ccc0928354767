import { findNodeByName, listClusterNodes } from '#domain/selectors';
import type { Program } from '../prompt-types.ts';
import { outputResponse, systemLine } from '../responses.ts';

/** Simulates only the check that a node of an Exchange cluster must not be a domain controller (O-60). */
export const dcpromo: Program = ({ world, at }) => {
  const isExchangeNode =
    findNodeByName(world, at.node)?.clusterMember === true &&
    listClusterNodes(world).some(({ exchange }) => exchange !== null);
  const line = isExchangeNode
    ? systemLine('dcpromo.exchangeNode', { node: at.node })
    : systemLine('dcpromo.notSimulated', { domain: world.directory.domain });
  return outputResponse([line], 50);
};
