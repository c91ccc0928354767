import type { World } from '#domain';
import { listGroupResources, listScoredServices, rows } from '#domain/selectors';

/** The values with which the fields of a new condition or fault target start, by field name. */
export type FieldDefaults = Readonly<Record<string, unknown>>;

/** Takes the defaults from the objects that a level starts with. A field stays empty if there is no such object. */
export function getFieldDefaults(world: World | null): FieldDefaults {
  const numbers = { count: 1, nodes: 2, pack: 2 };
  if (world === null) return numbers;
  const [node] = rows(world, 'node');
  const device = node && world.entities.device[node.device]?.name;
  const groups = rows(world, 'group');
  const group = world.entities.group[listScoredServices(world)[0]?.group ?? 'grp:'] ?? groups[0];
  const resources = group === undefined ? [] : listGroupResources(world, group);
  const named = resources.find(({ resourceType }) => resourceType === 'Network Name');
  return {
    ...numbers,
    evs: rows(world, 'evs')[0]?.name,
    node: node?.name,
    device,
    port: device && `${device}/nic1`,
    part: device && `${device}/psu1`,
    letter: 'R',
    network: rows(world, 'network')[0]?.name,
    group: group?.name,
    groups: groups.map(({ name }) => name).slice(-2),
    resource: named?.name,
    address: resources.find(({ parameters }) => parameters.address)?.parameters.address,
  };
}
