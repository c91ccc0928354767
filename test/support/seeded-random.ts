/** Returns a seeded generator of integers from 0 up to, but not including, `below`. */
export function createSeededRandomInt(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}
