import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName, withoutFields } from '../../core/tables.ts';
import { checkDeviceExists } from './device-checks.ts';

export interface ResetBreaker {
  readonly type: 'resetBreaker';
  readonly device: string;
}

/** Closes a PDU's tripped breaker. It trips again if the overload returns (HW-36). */
export const resetBreaker: CommandSpec<ResetBreaker> = {
  type: 'resetBreaker',
  schema: () => singleNameCommandSchema('device'),
  query: (world, { device }) =>
    runChecks([
      () => checkDeviceExists(world, device),
      () => rejectIf(findDeviceByName(world, device)?.tripped !== true, 'breaker.notTripped', { device }),
    ]),
  execute(tx, { device: name }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    tx.put('device', device.id, withoutFields(device, 'tripped'));
    tx.emit('breaker.reset', device.id, { device: device.name });
  },
};
