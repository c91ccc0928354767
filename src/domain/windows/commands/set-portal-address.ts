import { z } from 'zod/mini';
import { isHostOf, isValidAddress, isValidMask } from '../../core/addresses.ts';
import { judge, must, portField, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { addressHolder } from '../address-conflicts.ts';
import { portalsOf } from '../iscsi.ts';

/** The IP address and subnet mask for a storage array's iSCSI port (T-18). */
export interface SetPortalAddress {
  readonly type: 'setPortalAddress';
  readonly port: PortId;
  readonly address: string;
  readonly mask: string;
}

/** Checks that this is an iSCSI port and that its storage array is on, so that it can be configured. */
function portOfRunningArray(world: World, port: SetPortalAddress['port']): Refusal {
  const row = world.entities.port[port];
  const device = row === undefined ? undefined : world.entities.device[row.device];
  if (device === undefined) return refuseIf(true, 'port.unknown', { port });
  const isPortal = portalsOf(world, device.id).some((portal) => portal.port === port);
  return (
    refuseIf(!isPortal, 'port.notIscsi', { port }) ??
    refuseIf(!isDeviceOn(world, device.id), 'device.notOn', { device: device.name })
  );
}

/** Sets the IP address of a storage array's iSCSI port, which initiators use as a target portal (T-18). */
export const setPortalAddress: CommandSpec<SetPortalAddress> = {
  type: 'setPortalAddress',
  schema: () =>
    z.strictObject({
      port: portField,
      address: z.string(),
      mask: z.string(),
    }),
  place: 'Rack room ▸ storage array ▸ iSCSI ports ▸ Address',
  query: (world, { port, address, mask }) =>
    judge([
      () => portOfRunningArray(world, port),
      () => refuseIf(!isValidAddress(address), 'address.invalid', { address }),
      () => refuseIf(!isValidMask(mask), 'mask.invalid', { mask }),
      () => refuseIf(!isHostOf(address, mask), 'address.invalid', { address }),
      () => {
        const owner = addressHolder(world, address, port);
        return refuseIf(owner !== null, 'address.taken', { address, owner: owner ?? '' });
      },
    ]),
  execute(tx, { port, address, mask }) {
    tx.patch('port', must(tx.find('port', port)).id, { portal: { address, mask } });
    tx.emit('portal.set', port, { port, address });
  },
};
