import type { CommandOf, Directory, WorldSetup } from '#domain';

/** The names and addresses that generated clusters share with the course levels. */
export const standardNames = {
  domain: 'corp.example',
  dns: '10.1.0.10',
  gateway: '10.1.0.1',
  mask: '255.255.0.0',
  privateMask: '255.255.255.0',
  cluster: 'MAILCLUS',
  clusterAddress: '10.1.0.30',
  nlb: 'mail.corp.example',
  nlbAddress: '10.1.0.50',
  account: 'svc-cluster',
  password: 'Heart-8eat',
  administrativeGroup: 'First Administrative Group',
  routingGroup: 'First Routing Group',
} as const;

/** Each function takes the zero-based index of the computer or virtual server among those of its kind. */
export const addressOf = {
  controller: (index: number) => `10.1.0.${10 + index}`,
  public: (index: number) => `10.1.0.${21 + index}`,
  private: (index: number) => `192.168.10.${1 + index}`,
  evs: (index: number) => `10.1.0.${31 + index}`,
  frontEnd: (index: number) => `10.1.0.${51 + index}`,
};

export const evsName = (index: number): string => `EVS${index + 1}`;

export interface PlannedNode {
  readonly name: string;
  /** The adapters on the client network. Two or more are teamed. */
  readonly publicAdapters: readonly string[];
  /** The heartbeat adapter. Absent in a single-node cluster that has none. */
  readonly privateAdapter?: string;
  readonly hasExchange: boolean;
  /** The argument for `addressOf`. Defaults to the node's position in the plan. */
  readonly addressIndex?: number;
}

export interface PlannedVirtualServer {
  /** The first one hosts the virtual server. */
  readonly preferredOwners: readonly [string, ...string[]];
  /** An empty list means all nodes. */
  readonly possibleOwners: readonly string[];
  /** Defaults to one. */
  readonly storageGroups?: number;
  readonly policy?: Pick<CommandOf<'setGroupProperties'>, 'failoverThreshold' | 'failback'>;
}

/** What to configure on cabled hardware. Disk 1 holds MSDTC, and each further disk holds a virtual server. */
export interface ClusterPlan {
  /** The first one creates the cluster, so it must reach the disks. */
  readonly nodes: readonly PlannedNode[];
  /** The device names of the domain controllers. */
  readonly controllers: readonly string[];
  readonly frontEnds: readonly { readonly name: string; readonly adapter: string }[];
  readonly quorum: 'disk' | 'majorityNodeSet';
  readonly virtualServers: readonly PlannedVirtualServer[];
  /** The indexes of the virtual servers, in the order of their creation. Defaults to ascending order. */
  readonly creationOrder?: readonly number[];
  /** Whether each virtual server has a log drive, after all data disks, and a nightly backup. */
  readonly hasLogDrive?: boolean;
  /** Setup restarts each node, which leaves the disk groups in place only with up to two nodes. */
  readonly hasServicePack1?: boolean;
}

const QUORUM_DISK_MB = 1_024;
const DATA_DISK_MB = 102_400;

/** Returns the disk sizes for a cluster with this many virtual servers. */
export const listDiskSizesMb = (virtualServers: number): readonly number[] => [
  QUORUM_DISK_MB,
  ...Array.from({ length: virtualServers }, () => DATA_DISK_MB),
];

/** Returns the prepared domain and the Cluster service account that a plan's commands require. */
export function createDomainSetup([first, ...others]: ClusterPlan['controllers']): Pick<
  WorldSetup,
  'directory' | 'accounts'
> {
  const otherControllers: Directory['otherControllers'] = others.map((name, index) => ({
    device: `dev:${name}`,
    address: addressOf.controller(index + 1),
  }));
  return {
    directory: {
      domain: standardNames.domain,
      netbiosName: 'CORP',
      controller: `dev:${first}`,
      controllerAddress: standardNames.dns,
      ...(others.length === 0 ? {} : { otherControllers }),
      gateway: standardNames.gateway,
      forestPrepared: true,
      domainPrepared: true,
      administrativeGroups: [standardNames.administrativeGroup],
      routingGroups: [standardNames.routingGroup],
    },
    accounts: [
      {
        name: standardNames.account,
        displayName: 'Cluster Service',
        password: standardNames.password,
        passwordNeverExpires: true,
        mustChangePassword: false,
      },
    ],
  };
}
