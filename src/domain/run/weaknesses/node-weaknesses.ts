import { members } from '../../cluster/members.ts';
import { nodeState } from '../../cluster/states.ts';
import { chartPath } from '../../core/charts.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import { missingForExchange } from '../../windows/components.ts';
import { isRunning } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
import type { Remedy, WeaknessSpec } from './weakness.ts';

const named = (world: World, isSo: (node: ComputerNode) => boolean): readonly string[] =>
  members(world)
    .filter(isSo)
    .map(({ name }) => name);

/** The node is paused, so groups cannot fail over to it (N-9, P-20). */
export const nodePaused: WeaknessSpec = {
  standing: (world) => named(world, ({ id }) => nodeState(world, id) === 'Paused'),
  remedy: (_world, node) => [{ type: 'resumeNode', node }],
};

/** The node is connected to power but is turned off. */
export const nodeOff: WeaknessSpec = {
  standing: (world) => named(world, ({ device }) => !isDeviceOn(world, device) && hasPower(world, device)),
  remedy: (world, node) => {
    const device = world.entities.device[nodeNamed(world, node)?.device ?? 'dev:'];
    return device === undefined ? [] : [{ type: 'pressPowerButton', device: device.name }];
  },
};

/** Windows is running on the node, but the Cluster service is stopped (N-14). */
export const serviceStopped: WeaknessSpec = {
  standing: (world) =>
    named(world, ({ id }) => isRunning(world, id) && chartPath(world, `clussvc:${id}`) === 'stopped'),
  remedy: (_world, node) => [{ type: 'startClusterService', node }],
};

/** Exchange is not installed on the node, so it cannot host an EVS (E-66). */
export const exchangeMissing: WeaknessSpec = {
  standing: (world) => {
    const without = named(world, ({ exchange }) => exchange === null);
    return without.length < members(world).length ? without : [];
  },
  remedy: (world, node) => {
    const row = nodeNamed(world, node);
    const path = members(world).find(({ exchange }) => exchange !== null)?.exchange?.path;
    if (row === undefined || path === undefined) return [];
    const components = [...missingForExchange(row)];
    const prepare: readonly Remedy[] =
      components.length === 0 ? [] : [{ type: 'installWindowsComponents', node, components }];
    return [
      ...prepare,
      { type: 'installExchange', node, components: ['messaging', 'systemManagement'], path },
    ];
  },
};
