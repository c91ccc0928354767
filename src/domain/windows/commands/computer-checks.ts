import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isWindowsRunning, runningJobs } from '../computers.ts';
import type { ComputerNode } from '../world.ts';

export function checkNodeExists(world: World, name: string): CheckResult {
  return rejectIf(findNodeByName(world, name) === undefined, 'node.unknown', { node: name });
}

/** Checks that the computer exists and is running Windows. */
export function checkNodeRunning(world: World, name: string): CheckResult {
  const node = findNodeByName(world, name);
  return (
    checkNodeExists(world, name) ??
    rejectIf(node !== undefined && !isWindowsRunning(world, node.id), 'node.notRunning', { node: name })
  );
}

/** Checks that no job, such as a wizard or Setup, is running on the computer. Store backups and copies can be. */
export function checkNoRunningJob(world: World, name: string): CheckResult {
  const node = findNodeByName(world, name);
  const isBusy =
    node !== undefined &&
    runningJobs(world, node).some(({ jobKind }) => jobKind !== 'backUpStores' && jobKind !== 'copyFiles');
  return rejectIf(isBusy, 'job.running', { node: name });
}

/** Checks that a NetBIOS name consists of 1 to 15 letters, digits and hyphens (L-54). */
export function checkNetbiosName(name: string): CheckResult {
  return (
    rejectIf(name.trim() === '', 'name.empty') ??
    rejectIf(name.length > 15, 'name.tooLong', { longest: 15 }) ??
    rejectIf(!/^[A-Za-z0-9-]+$/.test(name), 'name.invalidCharacters', { name })
  );
}

/** Checks for a path relative to HKEY_LOCAL_MACHINE, with no leading or trailing backslash. */
export function checkRegistryKeyPath(key: string): CheckResult {
  return rejectIf(!/^[^\\]+(\\[^\\]+)*$/.test(key), 'registry.keyInvalid', { key });
}

/** Returns the named computer. Throws if it does not exist, so call this only after validation. */
export const getNodeByName = (world: World, name: string): ComputerNode =>
  assertDefined(findNodeByName(world, name));
