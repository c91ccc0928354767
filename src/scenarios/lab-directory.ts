import type { World } from '#domain';
import { countCreatedComputerObjects, listComputerObjects } from '#domain/selectors';
import { completeDescription, type DescribedCluster } from '#levels';
import { getWitnessShare } from '#session';

/** The name of the first domain controller. Further ones are `DC2`, `DC3` and so on. */
export const DOMAIN_CONTROLLER_NAME = 'DC';

/** Describes a lab's domain, computers and cluster. It has the same addresses as the course's levels. */
export const describeLab = ({
  nodes = [],
  controllers = 1,
}: {
  readonly nodes?: readonly string[];
  readonly controllers?: number | undefined;
}): DescribedCluster =>
  completeDescription({
    controllers: Array.from({ length: controllers }, (_, index) => ({
      name: `${DOMAIN_CONTROLLER_NAME}${index === 0 ? '' : index + 1}`,
    })),
    cluster: { name: 'CLUSTER', address: '10.1.0.200' },
    nodes: nodes.map((name) => ({ name })),
    services: [],
  });

export const witnessShare = getWitnessShare(describeLab({}));

/** Adds objects of other clusters that share the service account, until it has created `total` (O-4). */
export function withCreatedComputerObjects(world: World, total: number): World {
  const length = total - countCreatedComputerObjects(world);
  if (length <= 0) return world;
  const others = Array.from({ length }, (_, index) => ({ name: `OTHER${index + 1}` }));
  return {
    ...world,
    directory: { ...world.directory, computerObjects: [...listComputerObjects(world), ...others] },
  };
}
