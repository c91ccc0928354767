import type { World } from '#domain';
import {
  cableStatusAtPort,
  getPartLed,
  getPowerSourceLed,
  isPowerSource,
  isSameExceptForTime,
  listDeviceParts,
  rows,
  visibleDeviceStatus,
} from '#domain/selectors';
import { buildClusterViewModel } from './build-view-model.ts';
import type { Disclosure } from './disclosure.ts';

/** Whether the cluster view, a device's name plate or an LED differs between two worlds. */
export function hasVisibleChange(before: World, after: World, disclosure: Disclosure): boolean {
  if (isSameExceptForTime(before, after)) return false;
  return serializeVisibleStates(before, disclosure) !== serializeVisibleStates(after, disclosure);
}

function serializeVisibleStates(world: World, disclosure: Disclosure): string {
  return JSON.stringify([
    buildClusterViewModel(world, disclosure),
    rows(world, 'device').map(({ id }) => visibleDeviceStatus(world, id, disclosure.internals)),
    rows(world, 'device').map((device) =>
      isPowerSource(device)
        ? getPowerSourceLed(world, device)
        : listDeviceParts(world, device).map((part) => getPartLed(world, part)),
    ),
    rows(world, 'cable').map(({ from }) => cableStatusAtPort(world, from)),
  ]);
}
