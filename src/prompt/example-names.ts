// Help examples name the objects of the cluster on which they are read, so that they can be typed as they are.
import type { World } from '#domain';
import { activeClusterName, getControllerName, listServices, rows } from '#domain/selectors';
import { toDistinguishedName } from './directory/distinguished-names.ts';

/** The parameters of a help message that is read without a cluster, as in the handbook. */
export const sampleNames = {
  cluster: 'CLUSTER1',
  clusterDn: 'CN=CLUSTER1,CN=Computers,DC=corp,DC=example',
  service: 'EVS1',
};

/** Returns the parameters of a help message. An object that does not exist yet has a sample name. */
export function getExampleNames(world: World) {
  const cluster = activeClusterName(world) ?? sampleNames.cluster;
  return {
    cluster,
    clusterDn: toDistinguishedName(world, 'computer', cluster),
    service: listServices(world)[0]?.name ?? (world.generation === 'current' ? 'FS1' : sampleNames.service),
  };
}

/** Replaces the sample names and the sample network in a cmdlet's example. */
export function adaptExample(example: string, world: World): string {
  const { controller, controllerAddress } = world.directory;
  const { cluster, service } = getExampleNames(world);
  const nodes = rows(world, 'node').map(({ name }) => name);
  const names: Readonly<Record<string, string | undefined>> = {
    'NODE1, NODE2': nodes.slice(0, 2).join(', '),
    NODE1: nodes[0],
    NODE2: nodes[1] ?? nodes[0],
    NODE3: nodes.at(-1),
    CLUSTER1: cluster,
    FS1: service,
    DC1: getControllerName(world, { device: controller }),
    '10.1.0': controllerAddress.replace(/\.\d+$/, ''),
  };
  return example.replace(/NODE1, NODE2|\w+(?:\.\d+\.\d+)?/g, (sample) =>
    Object.hasOwn(names, sample) ? names[sample] || sample : sample,
  );
}
