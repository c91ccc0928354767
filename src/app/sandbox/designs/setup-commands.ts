import type { Command } from '#domain';
import { type ClusterPlan, listClusterCommands } from '#session';
import { type Design, listDevices, listOtherControllers } from './catalog.ts';

/** Every node runs Exchange. Each virtual server prefers its owner, followed by the passive nodes. */
function toClusterPlan(design: Design): ClusterPlan {
  const nodes = listDevices(design, 'NODE');
  const passiveNodes = nodes.filter((node) => !design.evsOwners.includes(node));
  return {
    nodes: nodes.map((name) => ({
      name,
      publicAdapters: ['nic1'],
      privateAdapter: 'nic2',
      hasExchange: true,
    })),
    controllers: ['DC1', ...listOtherControllers(design)],
    frontEnds: listDevices(design, 'WEB').map((name) => ({ name, adapter: 'nic1' })),
    quorum: design.isMultiSite ? 'majorityNodeSet' : 'disk',
    virtualServers: design.evsOwners.map((owner) => ({
      preferredOwners: [owner, ...passiveNodes],
      possibleOwners: [],
    })),
    hasLogDrive: design.hasLogDrive === true,
  };
}

export const listSetupCommands = (design: Design): readonly Command[] =>
  listClusterCommands(toClusterPlan(design));
