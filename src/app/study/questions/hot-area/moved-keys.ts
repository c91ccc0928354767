/** Maps the key prefixes of earlier releases to the current ones. Question files identify controls by key. */
const movedPrefixes = {
  'events:line.': 'timeline:line.',
  'events:value.': 'values:',
  'events:ownName.': 'values:ownName.',
  'events:programFiles': 'values:programFiles',
  'events:windows.': 'windows-events:event.',
  'events:windowsVariant.': 'windows-events:variant.',
};

/** Returns the current name of a translation key. */
export function resolveMovedKey(key: string): string {
  const moved = Object.entries(movedPrefixes).find(([prefix]) => key.startsWith(prefix));
  return moved === undefined ? key : key.replace(...moved);
}
