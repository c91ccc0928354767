import type { Command, World } from '#domain';
import { findGroupByName, findResourceByName } from '#domain/selectors';
import { requireOneOf, requireValue } from '../binding.ts';
import type { CmdletCall, CmdletSpec, ParameterSpec } from '../cmdlet-spec.ts';
import { listObjects } from '../objects.ts';
import { clusterParameter, getByName, suggestNames } from '../targets.ts';
import { toText } from '../values/convert.ts';
import { createObject, getTypeName, type Value } from '../values/values.ts';

const targetParameters: readonly ParameterSpec[] = [
  { name: 'Resource', type: 'string', suggest: suggestNames('ClusterResource') },
  { name: 'Group', type: 'string', suggest: suggestNames('ClusterGroup') },
  clusterParameter,
];
const common = { inputs: ['ClusterGroup', 'ClusterResource'], omittedParameters: ['ResourceType'] } as const;

function listOwned(call: CmdletCall): readonly Value[] {
  if (call.input !== null) return call.input;
  const kind = requireOneOf(call.args, ['Resource', 'Group']);
  return [getByName(call, `Cluster${kind}`, requireValue(call.args, kind))];
}

const isGroup = (object: Value): boolean => getTypeName(object) === 'ClusterGroup';

/** A group has preferred owners, and a resource has possible owners. */
function describeOwners(world: World, object: Value): Value {
  const name = toText(object);
  const ids = isGroup(object)
    ? findGroupByName(world, name)?.preferredOwners
    : findResourceByName(world, name)?.possibleOwners;
  const nodes = listObjects(world, 'ClusterNode');
  const OwnerNodes = (ids ?? []).flatMap((id) =>
    nodes.filter((node) => toText(node) === world.entities.node[id]?.name),
  );
  return createObject('ClusterOwnerNodeList', { ClusterObject: object, OwnerNodes });
}

function toOwnerCommand(call: CmdletCall, object: Value): Command {
  const owners = (call.args.Owners ?? []).map((name) => toText(getByName(call, 'ClusterNode', name)));
  return isGroup(object)
    ? { type: 'setGroupProperties', group: toText(object), preferredOwners: owners }
    : { type: 'setResourceProperties', resource: toText(object), possibleOwners: owners };
}

export const ownershipCmdlets: readonly CmdletSpec[] = [
  {
    ...common,
    name: 'Get-ClusterOwnerNode',
    parameters: targetParameters.map((one) => (one.name === 'Resource' ? { ...one, aliases: ['Res'] } : one)),
    examples: ['Get-ClusterGroup FS1 | Get-ClusterResource | Get-ClusterOwnerNode'],
    read: (call) => ({ objects: listOwned(call).map((object) => describeOwners(call.world, object)) }),
  },
  {
    ...common,
    name: 'Set-ClusterOwnerNode',
    parameters: [
      {
        name: 'Owners',
        type: 'list',
        isRequired: true,
        suggest: suggestNames('ClusterNode'),
      },
      ...targetParameters,
    ],
    examples: ['Set-ClusterOwnerNode -Resource "Cluster Disk 2" -Owners NODE1, NODE2'],
    change: (call) => ({
      operations: listOwned(call).map((object) => ({ command: toOwnerCommand(call, object) })),
    }),
  },
];
