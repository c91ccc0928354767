import type { ClusterDescription } from '#levels';
import type { SandboxTemplateId } from '../../platform/routes/sandbox-ids.ts';

const hosts = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `${prefix}${index + 1}` }));

const inSites = (...sites: readonly string[]) =>
  hosts('NODE', sites.length).map((node, index) => ({ ...node, site: sites[index] }));

const twoNodes = { nodes: hosts('NODE', 2) };

/** Each template is a filled-in form. */
export const templateDescriptions: Readonly<Record<SandboxTemplateId, ClusterDescription>> = {
  'active-passive': twoNodes,
  'active-active': { ...twoNodes, services: hosts('EVS', 2) },
  'n-plus-one': { nodes: hosts('NODE', 4), services: hosts('EVS', 3) },
  'eight-nodes': { nodes: hosts('NODE', 8), services: hosts('EVS', 7) },
  // EVS1 runs at the smaller site, so a partition between the sites causes a failover.
  'majority-node-set': {
    cluster: { quorum: 'majority' },
    nodes: inSites('London', 'London', 'Leeds'),
    services: [{ name: 'EVS1', owners: ['NODE3', 'NODE1', 'NODE2'] }],
  },
  nlb: { ...twoNodes, frontEnds: hosts('WEB', 3) },
  // Without backups, the logs fill this drive in less than a week. Recover Mailbox Data needs the service pack (Y-26).
  backups: { ...twoNodes, controllers: hosts('DC', 2), servicePack: 1, logDrive: '3GB' },
  // Only the domain is built. The rest is what Names and addresses suggests.
  'empty-racks': twoNodes,
  'file-server': { generation: 'current', ...twoNodes },
  'file-servers': {
    generation: 'current',
    controllers: hosts('DC', 2),
    cluster: { quorum: 'share' },
    nodes: hosts('NODE', 3),
    services: hosts('FS', 2),
    redundancy: { switches: 2 },
  },
  'cloud-witness': {
    generation: 'current',
    controllers: hosts('DC', 2),
    cluster: { quorum: 'cloud' },
    nodes: inSites('London', 'London', 'Leeds', 'Leeds'),
  },
};
