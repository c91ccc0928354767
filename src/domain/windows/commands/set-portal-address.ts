import { z } from 'zod/mini';
import { isUsableHostAddress, isValidMask, isValidUnicastAddress } from '../../core/addresses.ts';
import { assertDefined, type CheckResult, portIdSchema, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { findAddressOwner } from '../address-conflicts.ts';
import { listStorageArrayPortals } from '../iscsi.ts';

/** The IP address and subnet mask for a storage array's iSCSI port (T-18). */
export interface SetPortalAddress {
  readonly type: 'setPortalAddress';
  readonly port: PortId;
  readonly address: string;
  readonly mask: string;
}

/** Checks that this is an iSCSI port and that its storage array is on, so that it can be configured. */
function checkPortalConfigurable(world: World, port: SetPortalAddress['port']): CheckResult {
  const row = world.entities.port[port];
  const device = row === undefined ? undefined : world.entities.device[row.device];
  if (device === undefined) return rejectIf(true, 'port.unknown', { port });
  const isPortal = listStorageArrayPortals(world, device.id).some((portal) => portal.port === port);
  return (
    rejectIf(!isPortal, 'port.notIscsi', { port }) ??
    rejectIf(!isDeviceOn(world, device.id), 'device.notOn', { device: device.name })
  );
}

/** Sets the IP address of a storage array's iSCSI port, which initiators use as a target portal (T-18). */
export const setPortalAddress: CommandSpec<SetPortalAddress> = {
  type: 'setPortalAddress',
  schema: () =>
    z.strictObject({
      port: portIdSchema,
      address: z.string(),
      mask: z.string(),
    }),
  query: (world, { port, address, mask }) =>
    runChecks([
      () => checkPortalConfigurable(world, port),
      () => rejectIf(!isValidUnicastAddress(address), 'address.invalid', { address }),
      () => rejectIf(!isValidMask(mask), 'mask.invalid', { mask }),
      () => rejectIf(!isUsableHostAddress(address, mask), 'address.invalid', { address }),
      () => {
        const owner = findAddressOwner(world, address, port);
        return rejectIf(owner !== null, 'address.taken', { address, owner: owner ?? '' });
      },
    ]),
  execute(tx, { port, address, mask }) {
    tx.patch('port', assertDefined(tx.find('port', port)).id, { portal: { address, mask } });
    tx.emit('portal.set', port, { port, address });
  },
};
