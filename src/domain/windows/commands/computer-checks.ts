import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isRunning, runningJobs } from '../computers.ts';
import type { ComputerNode } from '../world.ts';

export function knownNode(world: World, name: string): Refusal {
  return refuseIf(nodeNamed(world, name) === undefined, 'node.unknown', { node: name });
}

/** Checks that the computer exists and is running Windows. */
export function runningNode(world: World, name: string): Refusal {
  const node = nodeNamed(world, name);
  return (
    knownNode(world, name) ??
    refuseIf(node !== undefined && !isRunning(world, node.id), 'node.notRunning', { node: name })
  );
}

/** Checks that no job, such as a wizard or Setup, is running on the computer. */
export function noJob(world: World, name: string): Refusal {
  const node = nodeNamed(world, name);
  return refuseIf(node !== undefined && runningJobs(world, node).length > 0, 'job.running', { node: name });
}

/** Checks that a NetBIOS name consists of 1 to 15 letters, digits and hyphens (L-54). */
export function goodNetbiosName(name: string): Refusal {
  return (
    refuseIf(name.trim() === '', 'name.empty') ??
    refuseIf(name.length > 15, 'name.tooLong', { longest: 15 }) ??
    refuseIf(!/^[A-Za-z0-9-]+$/.test(name), 'name.invalidCharacters', { name })
  );
}

/** Checks for a path relative to HKEY_LOCAL_MACHINE, with no leading or trailing backslash. */
export function goodRegistryKey(key: string): Refusal {
  return refuseIf(!/^[^\\]+(\\[^\\]+)*$/.test(key), 'registry.keyInvalid', { key });
}

/** Returns the named computer. Throws if it does not exist, so call this only after validation. */
export const theNode = (world: World, name: string): ComputerNode => must(nodeNamed(world, name));
