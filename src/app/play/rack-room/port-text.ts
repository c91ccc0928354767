import type { PortId, World } from '#domain';
import { rows } from '#domain/selectors';

/** Returns a LAN port's Windows connection name, such as `Public`, or null for other ports. */
export function getWindowsConnectionName(world: World, id: PortId): string | null {
  return rows(world, 'nic').find(({ port }) => port === id)?.name ?? null;
}

/**
 * Maps link states to translation keys for a data cable or power cord. A powered-off device is reported as
 * off, not as a failed link.
 */
export function getLinkStateTextKeys(isPower: boolean) {
  return {
    up: isPower ? 'feedUp' : 'linkUp',
    down: isPower ? 'feedDown' : 'linkDown',
    none: 'linkNone',
    off: 'status.off',
    noPower: 'status.noPower',
  } as const;
}
