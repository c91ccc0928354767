import { findCableAtPort, rows, withoutFields } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn, portLinkState } from '../hardware/devices.ts';
import type { Port } from '../hardware/world.ts';
import { emitPartEvent, reportFailure } from './parts.ts';
import { findPart, type Part } from './slots.ts';

/**
 * Returns the supply behind a port if it is installed, has or had a cord, and belongs to a running device.
 */
function findMonitoredSupply(world: World, { id, device, service, looseCable }: Port): Part | undefined {
  const hasCord = (looseCable ?? findCableAtPort(world, id)) !== undefined;
  return service === undefined && hasCord && isDeviceOn(world, device) ? findPart(world, id) : undefined;
}

/**
 * Reports once each supply that delivers no power, whether it, its cord, a PDU or a feed is the cause
 * (HW-42), and reports when it delivers power again.
 */
export function settleSupplies(tx: Tx): void {
  if (!tx.changed('device', 'port', 'cable')) return;
  const { world } = tx;
  const inlets = rows(world, 'port').filter(({ portKind }) => portKind === 'inlet');
  const isLive = ({ id }: Port) => portLinkState(world, id) === 'up';
  const restored = inlets.filter((port) => port.isReportedDown && isLive(port));
  const lost = inlets.flatMap((port) => {
    const part = port.isReportedDown || isLive(port) ? undefined : findMonitoredSupply(world, port);
    return part === undefined ? [] : { port, part };
  });
  for (const port of restored) {
    tx.put('port', port.id, withoutFields(port, 'isReportedDown'));
    const part = findMonitoredSupply(world, port);
    if (part !== undefined) emitPartEvent(tx, 'part.inputRestored', part, 'debug');
  }
  for (const { port, part } of lost)
    if (port.broken) reportFailure(tx, part);
    else {
      tx.patch('port', port.id, { isReportedDown: true });
      emitPartEvent(tx, 'part.inputLost', part, 'debug');
    }
}
