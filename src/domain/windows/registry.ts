import { sameName } from '../core/tables.ts';
import type { RegistryValue } from './registry-values.ts';
import type { ComputerNode } from './world.ts';

/** Keys that exist on every computer, even if the simulation stores no values under them. */
const standardKeys: readonly string[] = [
  'HARDWARE',
  'SAM',
  'SECURITY',
  'SOFTWARE\\Classes',
  'SOFTWARE\\Microsoft\\Windows\\CurrentVersion',
  'SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion',
  'SYSTEM\\CurrentControlSet\\Control',
  'SYSTEM\\CurrentControlSet\\Services',
];

/** Returns a computer's stored registry values, ordered by key and name. */
export function listAllRegistryValues(node: ComputerNode): readonly RegistryValue[] {
  return node.registry ?? [];
}

/** Whether `key` is `root` or one of its descendants. */
export function isKeyOrSubkey(key: string, root: string): boolean {
  return sameName(key, root) || key.toLowerCase().startsWith(`${root.toLowerCase()}\\`);
}

function keysOf(node: ComputerNode): readonly string[] {
  return [...standardKeys, ...listAllRegistryValues(node).map(({ key }) => key)];
}

/** Returns the key path with its stored capitalization, or null if the key does not exist. */
export function findCanonicalRegistryKey(node: ComputerNode, key: string): string | null {
  const known = keysOf(node).find((path) => isKeyOrSubkey(path, key));
  return known === undefined ? null : known.slice(0, key.length);
}

/** Returns the names of a key's direct subkeys, sorted. An empty `key` means HKEY_LOCAL_MACHINE. */
export function subkeysOf(node: ComputerNode, key: string): readonly string[] {
  const found = new Map<string, string>();
  for (const path of keysOf(node)) {
    if (key !== '' && (!isKeyOrSubkey(path, key) || sameName(path, key))) continue;
    const [name = ''] = path.slice(key === '' ? 0 : key.length + 1).split('\\');
    if (!found.has(name.toLowerCase())) found.set(name.toLowerCase(), name);
  }
  return [...found].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, name]) => name);
}

/** Returns a key's values, excluding those of its subkeys. */
export function listRegistryKeyValues(node: ComputerNode, key: string): readonly RegistryValue[] {
  return listAllRegistryValues(node).filter((value) => sameName(value.key, key));
}

export function findRegistryValue(node: ComputerNode, key: string, name: string): RegistryValue | undefined {
  return listRegistryKeyValues(node, key).find((value) => sameName(value.name, name));
}
