/** An external program that some tests need. */
export interface Prerequisite {
  /** The message that explains how to install the missing program. */
  readonly remedy: string;
  isInstalled(): boolean;
}

/** Whether the tests that need a program can run. Throws in CI, where they must not be skipped. */
export function isAvailable(prerequisite: Prerequisite): boolean {
  if (prerequisite.isInstalled()) return true;
  if (['', '0', 'false'].includes(process.env['CI'] ?? '')) return false;
  throw new Error(`${prerequisite.remedy} Its tests cannot be skipped while CI is set.`);
}
