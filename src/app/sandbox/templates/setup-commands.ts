import type { Command } from '#domain';
import { type ClusterPlan, listClusterCommands } from '#session';
import { listDevices, listOtherControllers, type SandboxTemplate } from './catalog.ts';

/** Every node runs Exchange. Each virtual server prefers its owner, followed by the passive nodes. */
function toClusterPlan(template: SandboxTemplate): ClusterPlan {
  const nodes = listDevices(template, 'NODE');
  const passiveNodes = nodes.filter((node) => !template.evsOwners.includes(node));
  return {
    nodes: nodes.map((name) => ({
      name,
      publicAdapters: ['nic1'],
      privateAdapter: 'nic2',
      hasExchange: true,
    })),
    controllers: ['DC1', ...listOtherControllers(template)],
    frontEnds: listDevices(template, 'WEB').map((name) => ({ name, adapter: 'nic1' })),
    quorum: template.isMultiSite ? 'majorityNodeSet' : 'disk',
    virtualServers: template.evsOwners.map((owner) => ({
      preferredOwners: [owner, ...passiveNodes],
      possibleOwners: [],
    })),
    hasLogDrive: template.hasLogDrive === true,
    // Recover Mailbox Data requires Service Pack 1 (Y-26).
    hasServicePack1: template.hasLogDrive === true,
  };
}

export const listSetupCommands = (template: SandboxTemplate): readonly Command[] =>
  listClusterCommands(toClusterPlan(template));
