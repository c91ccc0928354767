import type { DeviceId } from '#domain';
import { getDeviceAnchors } from './device-anchors.ts';
import type { RoomLayout } from './layout.ts';
import { ledStates } from './part-views.ts';
import type { DeviceView, LedState, PortView, RackViewModel } from './view-model.ts';

/** An LED's position, radius and state. `key` has the form `<device id>#<LED name>`. */
export interface Led {
  readonly key: string;
  readonly device: DeviceId;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly state: Exclude<LedState, 'off'>;
}

/** Lists the steady and blinking LEDs on the visible side. Unlit LEDs are part of the device drawings. */
export function listActiveLeds(viewModel: RackViewModel, layout: RoomLayout): readonly Led[] {
  return viewModel.devices.flatMap((device) => {
    const box = layout.devices.get(device.id);
    if (box === undefined) return [];
    const ports = new Map(device.ports.map((port) => [port.key, port]));
    return Object.entries(getDeviceAnchors(device, layout.side).leds).flatMap(([key, led]): Led[] => {
      const state = getLedState(device, ports, key);
      if (state === 'off') return [];
      return [
        {
          key: `${device.id}#${key}`,
          device: device.id,
          x: box.x + led.x,
          y: box.y + led.y,
          r: led.r,
          state,
        },
      ];
    });
  });
}

function getLedState(device: DeviceView, ports: ReadonlyMap<string, PortView>, key: string): LedState {
  if (key === 'status') return device.led;
  if (key === 'systemDisk') return getSystemDiskLed(device);
  if (key.startsWith('disk'))
    return device.powered ? (device.disks[Number(key.slice(4)) - 1]?.led ?? 'off') : 'off';
  const part = device.parts.find(({ slot }) => slot === key);
  if (part !== undefined) return ledStates[part.led];
  const dash = key.indexOf('-');
  const port = ports.get(key.slice(dash + 1));
  if (port === undefined || !device.powered) return 'off';
  // A failed card looks like any dark link (HW-41), but a switch flags its failed port.
  const isCard = device.parts.some(({ slot }) => slot === port.key);
  if (port.broken && !isCard) return key.startsWith('link-') ? 'fault' : 'off';
  if (port.link !== 'up') return 'off';
  if (key.startsWith('link-')) return 'good';
  return port.active ? 'activity' : 'off';
}

/**
 * Returns the system disk's LED state. A failed disk shows amber whenever the server has power, even while it
 * is turned off for the replacement.
 */
function getSystemDiskLed(device: DeviceView): LedState {
  if (!device.powered || device.systemDisk === 'none') return 'off';
  if (device.systemDisk === 'dead') return 'warning';
  return device.led === 'off' ? 'off' : 'good';
}

/** Duration of one blink step. It keeps blinking below four frames per second. */
export const BLINK_STEP_MS = 320;

/**
 * Whether an LED is lit at a blink step. Activity LEDs flicker, and fault LEDs flash twice and then pause.
 */
export function isLitAtBlinkStep(led: Led, step: number): boolean {
  if (led.state === 'fault') return step % 6 === 0 || step % 6 === 2;
  if (led.state === 'flashingGreen' || led.state === 'flashingAmber') return step % 3 !== 2;
  if (led.state !== 'activity') return true;
  let mix = step * 7;
  for (let index = 0; index < led.key.length; index += 1) mix = (mix * 31 + led.key.charCodeAt(index)) | 0;
  return ((mix ^ (mix >>> 9)) & 7) < 5;
}

export function isBlinking({ state }: Led): boolean {
  return state !== 'good' && state !== 'warning';
}
