import type { CommandOf, WorldSetup } from '#domain';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import type { DescribedCluster, DescribedNode, DescribedService, NamedHost } from '#levels';

/** A description asks for no password, so every built cluster has the one of the course's levels. */
export const SERVICE_PASSWORD = 'Heart-8eat';

export const exchangeGroups = {
  administrativeGroup: 'First Administrative Group',
  routingGroup: 'First Routing Group',
} as const;

export interface PlannedNode extends DescribedNode {
  /** The adapters on the client network. Two or more are teamed. */
  readonly publicAdapters: readonly string[];
  /** The heartbeat adapter, if there is one. */
  readonly privateAdapter?: string;
  readonly hasExchange: boolean;
}

export interface PlannedService extends DescribedService {
  /** Defaults to one. */
  readonly storageGroups?: number;
  readonly policy?: Pick<CommandOf<'setGroupProperties'>, 'failoverThreshold' | 'failback'>;
}

/** A described cluster on cabled hardware, which decides the role of each adapter. */
export interface ClusterPlan extends DescribedCluster {
  /** The first one creates the cluster, so it must reach the disks. */
  readonly nodes: readonly PlannedNode[];
  readonly frontEnds: readonly (NamedHost & { readonly adapter: string })[];
  readonly services: readonly PlannedService[];
  /** The indexes of the services, in the order of their creation. Defaults to ascending order. */
  readonly creationOrder?: readonly number[];
}

/** Returns the servers, the prepared domain and the Cluster service account that a plan's commands require. */
export function createDomainSetup(
  { generation, domain, netbiosName, controllers, gateway, account }: DescribedCluster,
  servers: readonly string[],
): Pick<WorldSetup, 'directory' | 'accounts' | 'computers'> {
  const [first, ...others] = controllers.map(({ name, address }) => ({
    device: `dev:${name}` as const,
    address,
  }));
  const is2003 = generation === '2003';
  const serviceAccount = {
    name: account,
    displayName: 'Cluster Service',
    password: SERVICE_PASSWORD,
    passwordNeverExpires: true,
    mustChangePassword: false,
  };
  return {
    computers: servers.map((name) => ({
      name,
      device: name,
      edition: 'enterprise',
      windowsComponents: is2003 ? exchangePrerequisiteComponents : [],
    })),
    directory: {
      domain,
      netbiosName,
      controller: first?.device ?? 'dev:',
      controllerAddress: first?.address ?? '',
      ...(others.length === 0 ? {} : { otherControllers: others }),
      gateway,
      forestPrepared: is2003,
      domainPrepared: is2003,
      administrativeGroups: [exchangeGroups.administrativeGroup],
      routingGroups: [exchangeGroups.routingGroup],
    },
    accounts: is2003 ? [serviceAccount] : [],
  };
}
