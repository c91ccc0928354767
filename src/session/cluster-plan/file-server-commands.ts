// The commands that build a current cluster and its file server roles.
import type { Command, CommandOf } from '#domain';
import { FIRST_STORAGE_KEY, STORAGE_ACCOUNT_NAME } from '#domain/selectors';
import type { DescribedCluster } from '#levels';
import type { ClusterPlan, PlannedNode, PlannedService } from './cluster-plan.ts';

export function listFileClusterCommands(plan: ClusterPlan, first: PlannedNode): readonly Command[] {
  // The new cluster makes its smallest disk the witness (WS-86).
  const hasDiskWitness = plan.quorum === 'disk';
  const needsChange = !hasDiskWitness && (plan.quorum !== 'none' || plan.services.length > 0);
  return [
    formFailoverCluster(plan),
    ...(needsChange ? [setRemoteWitness(plan)] : []),
    ...plan.services.flatMap((role, index) =>
      createRole(role, `Cluster Disk ${index + 1 + Number(hasDiskWitness)}`, first),
    ),
  ];
}

export const formFailoverCluster = ({
  cluster,
  nodes,
}: DescribedCluster): CommandOf<'createFailoverCluster'> => ({
  type: 'createFailoverCluster',
  cluster: cluster.name,
  nodes: nodes.map(({ name }) => name),
  address: cluster.address,
});

/** The first domain controller hosts a file share witness. */
export const getWitnessShare = ({ controllers }: DescribedCluster): string =>
  `\\\\${controllers[0]?.name}\\witness`;

/** Configures a share or cloud witness, or else none. */
export function setRemoteWitness(cluster: DescribedCluster): Command {
  const share = { kind: 'share', path: getWitnessShare(cluster) } as const;
  const cloud = { kind: 'cloud', account: STORAGE_ACCOUNT_NAME, accessKey: FIRST_STORAGE_KEY } as const;
  return {
    type: 'setWitness',
    witness: [share, cloud].find(({ kind }) => kind === cluster.quorum) ?? { kind: 'none' },
  };
}

/** A role starts on the node that owns its disk (WS-62). */
function createRole(role: PlannedService, disk: string, first: PlannedNode): readonly Command[] {
  const { name: group, address, preferredOwners, possibleOwners } = role;
  const [owner] = preferredOwners;
  const restricted =
    possibleOwners.length === 0 ? [] : [group, `IP Address ${address}`, `File Server (\\\\${group})`];
  return [
    { type: 'addFileServerRole', group, address, disks: [disk] },
    ...(owner === first.name ? [] : [{ type: 'moveGroup', group, to: owner } as const]),
    { type: 'setGroupProperties', group, preferredOwners: [...preferredOwners] },
    ...restricted.map(
      (resource): Command => ({
        type: 'setResourceProperties',
        resource,
        possibleOwners: [...possibleOwners],
      }),
    ),
  ];
}
