/** An external program that some tests need. */
export interface Prerequisite {
  /** Says that the program is missing and how to get it. */
  readonly remedy: string;
  isInstalled(): boolean;
}

/** Whether the tests that need a program can run. Throws in CI, where they must not be skipped. */
export function isAvailable(prerequisite: Prerequisite): boolean {
  if (prerequisite.isInstalled()) return true;
  if (['', '0', 'false'].includes(process.env['CI'] ?? '')) return false;
  throw new Error(`${prerequisite.remedy} Its tests cannot be skipped while CI is set.`);
}
