import type { DeviceView, RackViewModel } from '#rack/model';

/** Flags for the parts of the scene that must be redrawn. */
export interface SceneDirtyFlags {
  /** Devices or racks were added, removed or moved. */
  readonly places: boolean;
  /** Static content changed, such as a cable, a label or a device's power state. */
  readonly resting: boolean;
  /** An LED changed state. */
  readonly leds: boolean;
}

/** Compares two view models and returns the parts of the scene that must be redrawn. */
export function diffViewModels(before: RackViewModel, after: RackViewModel): SceneDirtyFlags {
  if (before === after) return { places: false, resting: false, leds: false };
  const places = JSON.stringify(layoutSignature(before)) !== JSON.stringify(layoutSignature(after));
  if (places) return { places: true, resting: true, leds: true };
  let resting = JSON.stringify(before.cables) !== JSON.stringify(after.cables);
  let leds = resting;
  after.devices.forEach((device, index) => {
    const old = before.devices[index];
    if (old === undefined || old === device) return;
    resting ||= labelSignature(old) !== labelSignature(device);
    leds ||= ledSignature(old) !== ledSignature(device);
  });
  return { places: false, resting, leds };
}

function layoutSignature(viewModel: RackViewModel): unknown {
  return [
    viewModel.racks,
    viewModel.devices.map((device) => [
      device.id,
      device.model,
      device.rack,
      device.unit,
      device.heightUnits,
      device.hasConsole,
      device.hasPowerButton,
      device.systemDisk === 'dead',
      device.ports.map((port) => port.id),
    ]),
  ];
}

function labelSignature(device: DeviceView): string {
  const { name, status, led, powered, loadPercent, disks, ports, groups } = device;
  return JSON.stringify([
    name,
    status,
    led === 'fault',
    powered,
    loadPercent,
    device.batteryEndsAtMs,
    groups,
    disks.map((disk) => disk.letter),
    ports.map((port) => port.label),
  ]);
}

function ledSignature(device: DeviceView): string {
  return JSON.stringify([
    device.led,
    device.powered,
    device.disks,
    device.systemDisk,
    device.ports.map((port) => [port.link, port.active, port.broken]),
  ]);
}
