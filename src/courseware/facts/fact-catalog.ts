import activeDirectory from './subjects/active-directory.json' with { type: 'json' };
import addresses from './subjects/addresses.json' with { type: 'json' };
import backupAndRestore from './subjects/backup-and-restore.json' with { type: 'json' };
import clusterAdministrator from './subjects/cluster-administrator.json' with { type: 'json' };
import clusterEvents from './subjects/cluster-events.json' with { type: 'json' };
import clusterExe from './subjects/cluster-exe.json' with { type: 'json' };
import currentClusterModel from './subjects/current-cluster-model.json' with { type: 'json' };
import currentClusterOperations from './subjects/current-cluster-operations.json' with { type: 'json' };
import databaseFailures from './subjects/database-failures.json' with { type: 'json' };
import databases from './subjects/databases.json' with { type: 'json' };
import designs from './subjects/designs.json' with { type: 'json' };
import directoryFailures from './subjects/directory-failures.json' with { type: 'json' };
import diskFailures from './subjects/disk-failures.json' with { type: 'json' };
import dynamicQuorum from './subjects/dynamic-quorum.json' with { type: 'json' };
import exams from './subjects/exams.json' with { type: 'json' };
import exchangeOperations from './subjects/exchange-operations.json' with { type: 'json' };
import exchangeSetup from './subjects/exchange-setup.json' with { type: 'json' };
import failover from './subjects/failover.json' with { type: 'json' };
import failures from './subjects/failures.json' with { type: 'json' };
import goexchange from './subjects/goexchange.json' with { type: 'json' };
import groups from './subjects/groups.json' with { type: 'json' };
import hardware from './subjects/hardware.json' with { type: 'json' };
import hardwareRepair from './subjects/hardware-repair.json' with { type: 'json' };
import limits from './subjects/limits.json' with { type: 'json' };
import loadBalancing from './subjects/load-balancing.json' with { type: 'json' };
import managementProtocol from './subjects/management-protocol.json' with { type: 'json' };
import networkFailures from './subjects/network-failures.json' with { type: 'json' };
import networks from './subjects/networks.json' with { type: 'json' };
import nlbAdministration from './subjects/nlb-administration.json' with { type: 'json' };
import nlbNetworking from './subjects/nlb-networking.json' with { type: 'json' };
import nodes from './subjects/nodes.json' with { type: 'json' };
import otherEvents from './subjects/other-events.json' with { type: 'json' };
import otherSoftware from './subjects/other-software.json' with { type: 'json' };
import practices from './subjects/practices.json' with { type: 'json' };
import quorum from './subjects/quorum.json' with { type: 'json' };
import recovery from './subjects/recovery.json' with { type: 'json' };
import requirements from './subjects/requirements.json' with { type: 'json' };
import resourceSettings from './subjects/resource-settings.json' with { type: 'json' };
import resources from './subjects/resources.json' with { type: 'json' };
import serverAdministration from './subjects/server-administration.json' with { type: 'json' };
import servicePacks from './subjects/service-packs.json' with { type: 'json' };
import sharedDisks from './subjects/shared-disks.json' with { type: 'json' };
import softwareFailures from './subjects/software-failures.json' with { type: 'json' };
import terms from './subjects/terms.json' with { type: 'json' };
import transactionLogs from './subjects/transaction-logs.json' with { type: 'json' };
import upgrades from './subjects/upgrades.json' with { type: 'json' };
import versions from './subjects/versions.json' with { type: 'json' };
import volumes from './subjects/volumes.json' with { type: 'json' };

export interface Fact {
  readonly title: string;
  readonly statement: string;
  /** How well the statement is supported, as keys of `CONFIDENCE_LABELS`. Its parts can differ. */
  readonly confidence: readonly string[];
  /** The documents that support the statement, as keys of `publicSources`. */
  readonly sources: readonly string[];
  /** Qualifies the evidence, for example by identifying the part that has no source. */
  readonly note?: string;
  readonly protocol?: ProtocolRule;
}

/** The place of a rule in [MS-CMRP]. */
export interface ProtocolRule {
  readonly method: string;
  /** The section numbers by protocol version, for the versions in which a trainee can observe the rule. */
  readonly sections: Readonly<Partial<Record<'2' | '3', string>>>;
  /** What the simulator does instead. */
  readonly departure?: { readonly versions: readonly number[]; readonly text: string };
}

/** Facts that require either a test or an exemption in `reasons.json`. */
export const factsRequiringTests: Readonly<Record<string, Fact>> = {
  ...versions,
  ...nodes,
  ...resources,
  ...resourceSettings,
  ...groups,
  ...failover,
  ...quorum,
  ...networks,
  ...exchangeSetup,
  ...exchangeOperations,
  ...limits,
  ...requirements,
  ...designs,
  ...loadBalancing,
  ...clusterEvents,
  ...recovery,
  ...transactionLogs,
  ...backupAndRestore,
  ...databases,
  ...databaseFailures,
  ...servicePacks,
  ...activeDirectory,
  ...directoryFailures,
  ...volumes,
  ...diskFailures,
  ...addresses,
  ...goexchange,
  ...nlbNetworking,
  ...otherSoftware,
  ...networkFailures,
  ...softwareFailures,
  ...hardwareRepair,
  ...dynamicQuorum,
  ...currentClusterOperations,
  ...currentClusterModel,
  ...managementProtocol,
};

/** The core facts and the background facts, for which tests are optional. */
export const allFacts: Readonly<Record<string, Fact>> = {
  ...factsRequiringTests,
  ...practices,
  ...terms,
  ...hardware,
  ...otherEvents,
  ...failures,
  ...clusterExe,
  ...clusterAdministrator,
  ...exams,
  ...nlbAdministration,
  ...sharedDisks,
  ...upgrades,
  ...serverAdministration,
};

export const CONFIDENCE_LABELS: Readonly<Record<string, string>> = {
  documented: 'documented',
  'other-version': 'documented for another product version',
  inferred: 'inferred from other facts',
  'general-knowledge': 'general knowledge',
  'model-value': 'model value chosen for the simulator',
  unsourced: 'from research notes without a public citation',
};

/** Subject names by fact ID prefix. */
export const FACT_SUBJECTS: Readonly<Record<string, string>> = {
  Z: 'Version differences',
  N: 'Nodes',
  R: 'Resources',
  G: 'Groups and terminology',
  P: 'Failover and failback',
  Q: 'Quorum',
  W: 'Cluster networks',
  E: 'Exchange Virtual Servers',
  L: 'Limits and requirements',
  T: 'Cluster designs',
  B: 'Network Load Balancing',
  V: 'Events',
  A: 'Recovery and best practices',
  F: 'Failures',
  F2: 'Additional failures',
  C: 'cluster.exe',
  CM: 'Cluster management protocol',
  U: 'Cluster Administrator',
  J: 'NLB networking',
  O: 'Active Directory',
  H: 'Shared disks',
  HW: 'Hardware repair and power',
  I: 'Names and IP addresses',
  S: 'Product-neutral server administration',
  M: 'Certification exams',
  D: 'Databases and backup',
  K: 'Drivers and other software',
  Y: 'Exchange upgrades',
  X: 'GOexchange in a cluster',
  GX: 'GOexchange operation',
  WS: 'Failover clusters in Windows Server 2016 to 2025',
};
