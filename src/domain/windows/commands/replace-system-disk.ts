import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { computerState } from '../computers.ts';
import { checkNodeExists, getNodeByName } from './computer-checks.ts';

export interface ReplaceSystemDisk {
  readonly type: 'replaceSystemDisk';
  readonly node: string;
}

/** Replaces a failed system disk with a blank one. The server must be powered off. */
export const replaceSystemDisk: CommandSpec<ReplaceSystemDisk> = {
  type: 'replaceSystemDisk',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([
      () => checkNodeExists(world, node),
      () => rejectIf(getNodeByName(world, node).systemDisk !== 'dead', 'restore.diskNotDead', { node }),
      () => {
        const { id, device } = getNodeByName(world, node);
        const isOn = isDeviceOn(world, device) || computerState(world, id) !== 'off';
        return rejectIf(isOn, 'restore.deviceOn', { node });
      },
    ]),
  execute(tx, { node }) {
    const { id } = getNodeByName(tx.world, node);
    tx.patch('node', id, { systemDisk: 'blank' });
    tx.emit('computer.systemDiskReplaced', id, { node });
  },
};
