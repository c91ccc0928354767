import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName } from '../../core/tables.ts';
import { checkDeviceExists } from '../../hardware/commands/device-checks.ts';
import { removeDevice } from '../../shelf/commands/remove-device.ts';
import { getChallengeState } from '../read-design.ts';
import type { DesignSheet } from '../world.ts';
import { checkIsChallenge, unplugPorts, updateChallenge } from './challenge-support.ts';

export interface ReturnPart {
  readonly type: 'returnPart';
  readonly device: string;
}

/** Removes a device from the sheet. A virtual server that loses its active node moves to its first standby. */
function withoutDevice(sheet: DesignSheet, name: string): DesignSheet {
  const virtualServers = sheet.virtualServers.flatMap((server) => {
    const [activeNode, ...standbyNodes] = [server.activeNode, ...server.standbyNodes].filter(
      (node) => node !== name,
    );
    return activeNode === undefined ? [] : [{ activeNode, standbyNodes }];
  });
  const unlessRemoved = (array: string | null) => (array === name ? null : array);
  return { ...sheet, virtualServers, array: unlessRemoved(sheet.array), mirror: unlessRemoved(sheet.mirror) };
}

/** Removes a purchased device from a design, together with its cards and cables. */
export const returnPart: CommandSpec<ReturnPart> = {
  type: 'returnPart',
  schema: () => singleNameCommandSchema('device'),
  query: (world, { device }) =>
    runChecks([
      () => checkIsChallenge(world),
      () => checkDeviceExists(world, device),
      () => rejectIf(findDeviceByName(world, device)?.fromShelf !== true, 'device.notFromShelf', { device }),
    ]),
  execute(tx, { device }) {
    const { name, ports } = assertDefined(findDeviceByName(tx.world, device));
    unplugPorts(tx, ports);
    removeDevice.execute(tx, { type: 'removeDevice', device });
    updateChallenge(tx, { sheet: withoutDevice(getChallengeState(tx.world).sheet, name) });
  },
};
