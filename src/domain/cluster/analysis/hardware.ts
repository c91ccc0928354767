import { findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Device } from '../../hardware/world.ts';
import { storagePathCount } from '../../windows/storage.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listSponsorNodes } from './computers.ts';
import {
  type AnalysisRequest,
  type AnalysisTask,
  createLeafAnalysisTask,
  createParentAnalysisTask,
} from './task.ts';

const deviceOf = (world: World, node: ComputerNode): Device | undefined => world.entities.device[node.device];

/** Returns the storage arrays to which the computer has a path. */
function arraysOf(world: World, node: ComputerNode): readonly Device[] {
  const reached = rows(world, 'disk').filter((disk) => storagePathCount(world, node.id, disk.id) > 0);
  return [...new Set(reached.map(({ array }) => array))].flatMap((id) => world.entities.device[id] ?? []);
}

function listingTask(node: string, { name: device, listing }: Device): readonly AnalysisTask[] {
  if (listing === undefined) return [];
  const code = listing === 'alone' ? 'hardware.listedAlone' : 'hardware.notListed';
  return [createLeafAnalysisTask(code, 'warning', { node, device })];
}

/** Returns a string that is equal for devices with the same model and the same card type in each slot. */
function hardwareSignature({ model, cards = [] }: Device): string {
  return [model, ...cards.map(({ slot, card }) => `${slot} ${card}`)].join(', ');
}

/** Warns about the first node in `others` whose hardware differs from this node's (L-53). */
function mismatchTasks(
  world: World,
  node: ComputerNode,
  others: readonly ComputerNode[],
): readonly AnalysisTask[] {
  const own = deviceOf(world, node);
  const mismatched = others.find((other) => {
    const device = deviceOf(world, other);
    return own !== undefined && device !== undefined && hardwareSignature(device) !== hardwareSignature(own);
  });
  return mismatched === undefined
    ? []
    : [createLeafAnalysisTask('hardware.differs', 'warning', { node: node.name, other: mismatched.name })];
}

/** Returns the hardware compatibility warnings (L-49, L-53), or null if there are none. */
export function analyzeHardwareCompatibility(
  world: World,
  request: AnalysisRequest,
  nodes: readonly ComputerNode[],
): AnalysisTask | null {
  const requestedNodes = request.nodes.flatMap((name) => findNodeByName(world, name) ?? []);
  const children = nodes.flatMap((node) => {
    const own = deviceOf(world, node);
    const before = [...listSponsorNodes(world), ...requestedNodes.slice(0, requestedNodes.indexOf(node))];
    return [
      ...[own, ...arraysOf(world, node)].flatMap((device) =>
        device === undefined ? [] : listingTask(node.name, device),
      ),
      ...(own?.cards ?? []).flatMap(({ slot, listing }) =>
        listing === 'cluster'
          ? []
          : [createLeafAnalysisTask('hardware.cardNotListed', 'warning', { node: node.name, slot })],
      ),
      ...mismatchTasks(
        world,
        node,
        before.filter((other) => other.id !== node.id),
      ),
    ];
  });
  return children.length === 0 ? null : createParentAnalysisTask('hardware', {}, children);
}
