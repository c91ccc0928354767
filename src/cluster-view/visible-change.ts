import type { World } from '#domain';
import { cableStatusAtPort, isSameExceptForTime, rows, visibleDeviceStatus } from '#domain/selectors';
import { buildClusterViewModel } from './build-view-model.ts';
import type { Disclosure } from './disclosure.ts';

/** Whether the cluster view, a device's name plate or a link light differs between two worlds. */
export function hasVisibleChange(before: World, after: World, disclosure: Disclosure): boolean {
  if (isSameExceptForTime(before, after)) return false;
  return serializeVisibleStates(before, disclosure) !== serializeVisibleStates(after, disclosure);
}

function serializeVisibleStates(world: World, disclosure: Disclosure): string {
  return JSON.stringify([
    buildClusterViewModel(world, disclosure),
    rows(world, 'device').map(({ id }) => visibleDeviceStatus(world, id, disclosure.internals)),
    rows(world, 'cable').map(({ from }) => cableStatusAtPort(world, from)),
  ]);
}
