import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { computerState } from '../computers.ts';
import { checkNodeExists, getNodeByName } from './computer-checks.ts';

/** Checks that text-mode Setup can start: the computer has booted from CD and has a blank system disk. */
export function checkReadyForTextSetup(world: World, name: string): CheckResult {
  const rejection = checkNodeExists(world, name);
  if (rejection !== null) return rejection;
  const { id, systemDisk } = getNodeByName(world, name);
  const state = computerState(world, id);
  return (
    rejectIf(systemDisk === undefined, 'restore.systemWorks', { node: name }) ??
    rejectIf(systemDisk === 'dead', 'restore.diskDead', { node: name }) ??
    rejectIf(state !== 'noSystem', 'restore.notAtSetup', { node: name })
  );
}
