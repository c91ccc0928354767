import { objectivesByLevel } from 'virtual:items';
import type { ExamQuestion } from '#exam';

/**
 * The labs that teach the subject of each handbook page, best match first. An empty list means that no lab
 * teaches it, in which case only the page is recommended.
 */
export const LABS_BY_PAGE: Readonly<Record<string, readonly string[]>> = {
  cluster: ['00-first-five-minutes'],
  // Hardware and installation
  requirements: ['10-first-installation'],
  hardware: ['09-from-the-catalogue', '02-two-of-everything'],
  'hardware-repair': ['61-replace-a-drive', '62-degraded-array', '64-power-failure'],
  racks: ['09-from-the-catalogue'],
  'requirements-storage': ['08-before-the-cluster', '48-shared-disk'],
  building: ['10-first-installation', '11-the-last-one-out'],
  'before-exchange': ['08-before-the-cluster'],
  msdtc: ['54-install-exchange'],
  // Groups and resources
  group: ['54-install-exchange'],
  'group-states': ['31-half-the-house'],
  'cluster-group': [],
  'virtual-server': ['14-the-wizard-does-it'],
  resource: [],
  dependency: ['04-first-virtual-server'],
  'resource-states': ['30-slow-to-come-back'],
  'resource-monitor': ['30-slow-to-come-back'],
  restart: ['30-slow-to-come-back'],
  'node-states': ['26-another-colleague'],
  'cluster-exe': [],
  events: ['40-comes-and-goes'],
  // Networks and quorum
  networks: ['03-one-road-too-few'],
  'requirements-networks': ['52-prepare-the-nodes'],
  arbitration: ['03-one-road-too-few'],
  'network-partitioned': ['33-all-lamps-green'],
  quorum: ['13-majority-over-two-sites', '25-the-one-that-stays'],
  'single-quorum': ['23-the-smallest-disk'],
  majority: ['13-majority-over-two-sites'],
  rescue: ['29-after-the-alarm'],
  // Failover design
  designs: ['25-the-one-that-stays'],
  failover: ['35-one-after-the-other'],
  'failover-limits': [],
  failback: ['36-fifteen-minutes'],
  owners: ['16-pairs'],
  modes: ['15-in-a-ring'],
  'anti-affinity': ['07-three-and-one'],
  'active-active': ['17-two-at-work'],
  'evs-limits': ['07-three-and-one'],
  // Exchange Virtual Servers
  evs: ['11-the-last-one-out', '04-first-virtual-server', '19-four-ways-in'],
  'evs-resources': ['04-first-virtual-server', '19-four-ways-in', '12-room-for-everyone'],
  'evs-settings': ['12-room-for-everyone', '19-four-ways-in'],
  'evs-checks': ['30-slow-to-come-back'],
  'not-clustered': [],
  'rolling-upgrade': ['24-one-node-at-a-time'],
  'service-packs': ['46-roll-out-service-pack'],
  // Databases, disks and backups
  'storage-groups': ['12-room-for-everyone'],
  'transaction-logs': ['42-set-up-backups'],
  'store-backup': ['42-set-up-backups'],
  'log-drive': ['43-log-drive-filling-up'],
  'store-restore': ['45-corrupt-database'],
  'database-repair': ['45-corrupt-database'],
  'recovery-storage-group': ['44-dial-tone-recovery'],
  'dirty-volumes': ['48-shared-disk'],
  'disk-signatures': ['48-shared-disk'],
  'extending-volumes': [],
  backup: ['18-back-from-the-floppy'],
  'backup-methods': ['42-set-up-backups'],
  'recovery-objectives': ['58-design-two-sites'],
  asr: ['18-back-from-the-floppy'],
  // Names, accounts and Active Directory
  'name-and-address': ['27-not-arrived', '04-first-virtual-server'],
  'dns-and-wins': ['49-on-call-shift'],
  'computer-objects': ['47-failover-test'],
  directory: ['41-a-helping-hand'],
  'directory-access': ['47-failover-test'],
  'group-policy': ['47-failover-test'],
  'service-account': ['28-the-red-light'],
  // Network Load Balancing
  'cluster-or-balancing': ['20-glass-doors'],
  balancing: ['32-every-second-click', '20-glass-doors'],
  'nlb-setup': ['20-glass-doors'],
  filtering: ['20-glass-doors'],
  'host-priority': ['20-glass-doors'],
  convergence: ['20-glass-doors'],
  affinity: ['20-glass-doors'],
  'front-end': ['20-glass-doors'],
  'nlb-switches': ['50-webmail-tickets'],
  'host-headers': ['50-webmail-tickets'],
  // Current clusters
  'dynamic-quorum': ['69-two-nodes-and-a-witness'],
  witnesses: ['69-two-nodes-and-a-witness', '72-lost-site'],
  drain: ['70-patch-with-a-drain', '74-patch-script'],
  // Troubleshooting
  troubleshooting: ['66-overnight-work'],
  'network-troubleshooting': ['33-all-lamps-green'],
  'node-does-not-join': ['28-the-red-light'],
  'cluster-does-not-start': ['29-after-the-alarm'],
  'group-does-not-come-online': ['27-not-arrived'],
  'mailboxes-unavailable': ['31-half-the-house', '45-corrupt-database'],
  'web-access-fails': ['32-every-second-click'],
  'node-software': ['49-on-call-shift'],
};

/**
 * Returns the ID of the level that teaches a question's topic, or null if there is none. If the topic has
 * several labs, the question's objective decides between them.
 */
export function findLabForQuestion({
  objective,
  reference,
}: Pick<ExamQuestion, 'objective' | 'reference'>): string | null {
  const labs = LABS_BY_PAGE[reference?.handbook ?? ''] ?? [];
  return labs.find((id) => objectivesByLevel[id]?.includes(objective)) ?? labs[0] ?? null;
}
