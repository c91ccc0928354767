// The read-only lines that show whether a step has had its result.
import type { Command, DomainEvent, World } from '#domain';
import { CUMULATIVE_UPDATE_ID, listClusterNodes, rows, sameName } from '#domain/selectors';
import { listActiveMembers } from '../targets.ts';
import { select as selectWithClusterExe } from './cluster-exe.ts';
import { select as selectWithCmdlet } from './cmdlets.ts';
import { type CommandLines, getShell } from './command-lines.ts';
import { join } from './line.ts';
import { cmdlet } from './quoting.ts';

/** The events that leave their subject in a state that the cluster reports. */
const STATE_EVENT =
  /^(node|drain)\.|^(group|resource|cluster|computer|service|witness)\.(created|configured|formed|online|offline|failed|started|stopped|shutDown|died)$/;

/** Whether a command sets the state of an object. No result reports these states. */
function setsStateOf(command: Command, kind: string, name: string): boolean {
  switch (command.type) {
    case 'pauseNode':
    case 'resumeNode':
    case 'resumeClusterNode':
      return kind === 'node' && sameName(command.node, name);
    case 'onlineResource':
    case 'offlineResource':
      return kind === 'resource' && sameName(command.resource, name);
    default:
      return false;
  }
}

/**
 * Returns the lines that show the state of each node, group and resource that a step's results concern. `world` is
 * the state after the step, and `updatedNodes` get a line that lists their update. Returns null if there is no such object, or if no node could answer.
 */
export function findCheckLines(
  world: World,
  command: Command,
  results: readonly DomainEvent[],
  updatedNodes: readonly string[],
): CommandLines | null {
  const subjects = results.filter(({ type }) => STATE_EVENT.test(type)).map(({ subject }) => subject);
  const select = (kind: 'node' | 'group' | 'resource', all: readonly { id: string; name: string }[]) =>
    all.flatMap(({ id, name }) =>
      subjects.includes(id) || setsStateOf(command, kind, name) ? { kind, name } : [],
    );
  const objects = [
    ...select('node', listClusterNodes(world)),
    ...select('group', rows(world, 'group')),
    ...select('resource', rows(world, 'resource')),
  ];
  const shell = getShell(world);
  const lines = [
    ...objects.map((object) =>
      shell === 'cmd' ? join([selectWithClusterExe(object), '/status']) : selectWithCmdlet(object),
    ),
    ...updatedNodes.map((node) => cmdlet`Get-HotFix -Id ${CUMULATIVE_UPDATE_ID} -ComputerName ${node}`),
  ].filter((line) => line !== null);
  // A node whose own state has changed may be about to stop.
  const members = listActiveMembers(world);
  const member = members.find(({ id }) => !subjects.includes(id)) ?? members[0];
  return member === undefined || lines.length === 0 ? null : { shell, node: member.name, lines };
}
