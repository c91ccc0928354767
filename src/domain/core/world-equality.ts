import type { World } from './world.ts';

/** Whether only the clock has advanced between two worlds of the same run. Parts are compared by identity. */
export function isSameExceptForTime(a: World, b: World): boolean {
  const keys = Object.keys(a) as (keyof World)[];
  return (
    a === b ||
    (keys.length === Object.keys(b).length && keys.every((key) => key === 'now' || a[key] === b[key]))
  );
}
