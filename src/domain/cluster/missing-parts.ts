import type { PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { PortKind } from '../hardware/world.ts';
import { allPortals } from '../windows/iscsi.ts';

/** What a cluster of two nodes still wants that no cable and no console can give (L-50 to L-52, L-60): a device lacks it, or the room does. */
export interface MissingPart {
  readonly part: 'networkAdapter' | 'storageAdapter' | 'server' | 'array';
  /** Name of the server that lacks it; empty for the room. */
  readonly device: string;
}

/** The parts that the room lacks for a cluster of two nodes. */
export function missingParts(world: World): readonly MissingPart[] {
  const servers = rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'server');
  const counts = (ports: readonly PortId[], ...kinds: readonly PortKind[]) =>
    ports.filter((id) => kinds.includes(world.entities.port[id]?.portKind ?? 'inlet')).length;
  const overLan = allPortals(world).length > 0; // T-18
  const hasArray = rows(world, 'device').some(({ deviceKind }) => deviceKind === 'storageArray');
  return [
    ...servers.flatMap(({ name: device, ports }): readonly MissingPart[] => [
      ...(counts(ports, 'rj45') < 2 ? [{ part: 'networkAdapter' as const, device }] : []),
      ...(!overLan && counts(ports, 'fc', 'scsi') < 1 ? [{ part: 'storageAdapter' as const, device }] : []),
    ]),
    ...(servers.length < 2 ? [{ part: 'server' as const, device: '' }] : []),
    ...(hasArray ? [] : [{ part: 'array' as const, device: '' }]),
  ];
}
