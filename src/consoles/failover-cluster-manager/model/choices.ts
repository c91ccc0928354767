import type { World } from '#domain';
import { findGroupByName, getDynamicQuorum, listClusterNodes, listGroupResources } from '#domain/selectors';
import { listAvailableDisks } from '#prompt';
import { cmdlet, literal } from '#session';
import type { Choice } from './dialog-request.ts';
import { type Task, toTask } from './task.ts';

/** Lists the disks in Available Storage, which no role or witness uses. */
export function listUnassignedDisks(world: World): readonly string[] {
  const group = world.entities.group[getDynamicQuorum(world).storageGroup];
  return (group ? listGroupResources(world, group) : []).flatMap(({ name, resourceType }) =>
    resourceType === 'Physical Disk' ? name : [],
  );
}

/** Lists the names from which to choose, each with what choosing it does. */
export function listOptions(world: World, choice: Choice): readonly (readonly [name: string, task: Task])[] {
  const nodes = listClusterNodes(world);
  switch (choice.kind) {
    case 'move': {
      const { group } = choice;
      return nodes
        .filter(({ id }) => id !== findGroupByName(world, group)?.owner)
        .map(({ name }) => [name, toTask({ type: 'moveGroup', group, to: name })]);
    }
    case 'forceStart':
      return nodes.map(({ name }) => [
        name,
        {
          commands: [],
          script: cmdlet`Stop-ClusterNode ${name}; Start-ClusterNode ${name} -ForceQuorum`,
          nodes: [name],
        },
      ]);
    case 'addDisk':
      return listAvailableDisks(world).map(({ name, disk }) => [
        name,
        {
          commands: [],
          script: cmdlet`Get-ClusterAvailableDisk | Where-Object Number -eq ${disk.number} | Add-ClusterDisk`,
        },
      ]);
    case 'addStorage':
      return listUnassignedDisks(world).map((name) => [
        name,
        {
          commands: [],
          script: cmdlet`Stop-ClusterResource ${literal(name)} | Move-ClusterResource -Group ${literal(choice.group)} | Start-ClusterResource`,
        },
      ]);
  }
}
