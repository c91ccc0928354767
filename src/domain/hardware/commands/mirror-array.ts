import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../devices.ts';
import { areArraysLinked } from '../mirrors.ts';
import type { Device, Disk } from '../world.ts';
import { checkDeviceExists } from './device-checks.ts';

/** Copies every disk of `array` to `mirror`, and keeps the copies synchronized. Both are device names. */
export interface MirrorArray {
  readonly type: 'mirrorArray';
  readonly array: string;
  readonly mirror: string;
}

const getDevice = (world: World, name: string): Device => assertDefined(findDeviceByName(world, name));

const listDisks = (world: World, { id }: Device): readonly Disk[] =>
  rows(world, 'disk').filter(({ array }) => array === id);

function checkPair(world: World, array: Device, mirror: Device): CheckResult {
  const disks = listDisks(world, array);
  const names = { array: array.name, mirror: mirror.name };
  const unsupported = [array, mirror].find(({ canMirror }) => canMirror !== true);
  const stopped = [array, mirror].find(({ id }) => !isDeviceOn(world, id));
  const failed = disks.find(({ broken }) => broken);
  return (
    rejectIf(unsupported !== undefined, 'mirror.unsupported', { device: unsupported?.name ?? '' }) ??
    rejectIf(array.id === mirror.id, 'mirror.sameArray', { array: array.name }) ??
    rejectIf(disks.length === 0, 'mirror.noDisks', { array: array.name }) ??
    rejectIf(
      disks.some((disk) => disk.mirror !== undefined),
      'mirror.exists',
      { array: array.name },
    ) ??
    rejectIf(stopped !== undefined, 'array.notRunning', { array: stopped?.name ?? '' }) ??
    rejectIf(failed !== undefined, 'array.diskFailed', { disk: failed?.number ?? 0 }) ??
    rejectIf(!areArraysLinked(world, array.id, mirror.id), 'mirror.noPath', names)
  );
}

/** Sets up synchronous mirroring between two arrays. The initial copy takes no time [SIM]. */
export const mirrorArray: CommandSpec<MirrorArray> = {
  type: 'mirrorArray',
  schema: () =>
    z.strictObject({ array: z.string().check(z.minLength(1)), mirror: z.string().check(z.minLength(1)) }),
  query: (world, { array, mirror }) =>
    runChecks([
      () => checkDeviceExists(world, array),
      () => checkDeviceExists(world, mirror),
      () => checkPair(world, getDevice(world, array), getDevice(world, mirror)),
    ]),
  execute(tx, command) {
    const [array, mirror] = [getDevice(tx.world, command.array), getDevice(tx.world, command.mirror)];
    for (const { id } of listDisks(tx.world, array)) tx.patch('disk', id, { mirror: { array: mirror.id } });
    tx.emit('mirror.created', array.id, { array: array.name, mirror: mirror.name });
  },
};
