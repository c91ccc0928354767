import { type Refusal, refuseIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { computerState } from '../computers.ts';
import { knownNode, theNode } from './computer-checks.ts';

/** Checks that text-mode Setup can start: the computer has booted from CD and has a blank system disk. */
export function atSetup(world: World, name: string): Refusal {
  const unknown = knownNode(world, name);
  if (unknown !== null) return unknown;
  const { id, systemDisk } = theNode(world, name);
  const state = computerState(world, id);
  return (
    refuseIf(systemDisk === undefined, 'restore.systemWorks', { node: name }) ??
    refuseIf(systemDisk === 'dead', 'restore.diskDead', { node: name }) ??
    refuseIf(state !== 'noSystem', 'restore.notAtSetup', { node: name })
  );
}
