import type { Cable, CableKind, Device, DeviceKind, FaultOnTarget, PortId, World } from '#domain';
import { diskLetterOrMountPath, listDevicePorts, rows } from '#domain/selectors';

/** The part that fails in a trial. */
export type FailedPart =
  | {
      readonly kind: 'device';
      readonly name: string;
      readonly model: string;
      readonly deviceKind: DeviceKind;
    }
  | { readonly kind: 'cable'; readonly cableKind: CableKind; readonly from: PortId; readonly to: PortId }
  /** For a disk without a drive letter, `letter` is the path of its mount point. */
  | { readonly kind: 'disk'; readonly letter: string }
  | { readonly kind: 'site'; readonly name: string };

/** A part and the fault that makes it fail. `fault` and `target` are the fields of `injectFault`. */
export interface Failure extends FaultOnTarget {
  readonly part: FailedPart;
}

/** A server loses power. Any other device breaks, and so does a server that has no power cord to pull. */
function toDeviceFailure(world: World, device: Device): Failure {
  const { name, model, deviceKind } = device;
  const part = { kind: 'device', name, model, deviceKind } as const;
  const node = rows(world, 'node').find((one) => one.device === device.id);
  const hasInlet = listDevicePorts(world, device).some(({ portKind }) => portKind === 'inlet');
  return node !== undefined && hasInlet
    ? { fault: 'power', target: { kind: 'node', node: node.name }, part }
    : { fault: 'switch', target: { kind: 'device', device: name }, part };
}

const toCableFailure = ({ cableKind, from, to }: Cable): Failure => ({
  fault: 'cable',
  target: { kind: 'port', port: from },
  part: { kind: 'cable', cableKind, from, to },
});

const toDiskFailure = (letter: string): Failure => ({
  fault: 'disk',
  target: { kind: 'disk', letter },
  part: { kind: 'disk', letter },
});

const toSiteFailure = (name: string): Failure => ({
  fault: 'site',
  target: { kind: 'site', site: name },
  part: { kind: 'site', name },
});

/**
 * Lists one failure for each site, each device, each shared disk that has a drive letter or mount point, and each
 * cable, in that order.
 */
export function listFailures(world: World): readonly Failure[] {
  return [
    ...Object.keys(world.sites ?? {}).map(toSiteFailure),
    ...rows(world, 'device').map((device) => toDeviceFailure(world, device)),
    ...rows(world, 'disk')
      .map(({ id }) => diskLetterOrMountPath(world, id))
      .filter((letter) => letter !== '')
      .map(toDiskFailure),
    ...rows(world, 'cable').map(toCableFailure),
  ];
}
