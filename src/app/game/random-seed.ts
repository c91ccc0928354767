/** Returns a random seed that is short enough to read aloud in a classroom. */
export function createRandomSeed(): number {
  const drawn = new Uint32Array(1);
  crypto.getRandomValues(drawn);
  return (drawn[0] ?? 0) % 1_000_000;
}
