import type { PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { PortKind } from '../hardware/world.ts';
import { allPortals } from '../windows/iscsi.ts';

/** Hardware that must still be installed before a two-node cluster can be built (L-50 to L-52, L-60). */
export interface MissingClusterHardware {
  readonly part: 'networkAdapter' | 'storageAdapter' | 'server' | 'array';
  /** The name of the server that needs the part. Empty if a whole server or array is missing. */
  readonly device: string;
}

/** Lists the hardware that is missing for a two-node cluster. */
export function listMissingClusterHardware(world: World): readonly MissingClusterHardware[] {
  const servers = rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'server');
  const counts = (ports: readonly PortId[], ...kinds: readonly PortKind[]) =>
    ports.filter((id) => kinds.includes(world.entities.port[id]?.portKind ?? 'inlet')).length;
  const overLan = allPortals(world).length > 0; // T-18
  const hasArray = rows(world, 'device').some(({ deviceKind }) => deviceKind === 'storageArray');
  return [
    ...servers.flatMap(({ name: device, ports }): readonly MissingClusterHardware[] => [
      ...(counts(ports, 'rj45') < 2 ? [{ part: 'networkAdapter' as const, device }] : []),
      ...(!overLan && counts(ports, 'fc', 'scsi') < 1 ? [{ part: 'storageAdapter' as const, device }] : []),
    ]),
    ...(servers.length < 2 ? [{ part: 'server' as const, device: '' }] : []),
    ...(hasArray ? [] : [{ part: 'array' as const, device: '' }]),
  ];
}
