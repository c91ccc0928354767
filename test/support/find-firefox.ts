import { findOnPath } from './find-program.ts';
import { isAvailable, type Prerequisite } from './prerequisite.ts';

/** The executable for the Firefox test: `FIREFOX_PATH` if it is set, otherwise Debian's Firefox. */
export function findFirefox(): string | undefined {
  return process.env['FIREFOX_PATH'] || findOnPath('firefox-esr');
}

export const firefoxPrerequisite: Prerequisite = {
  remedy:
    'Firefox was not found. Install it (on Debian: apt install firefox-esr), or set FIREFOX_PATH to its executable.',
  isInstalled: () => findFirefox() !== undefined,
};

/** Whether the Firefox test can run. Throws in CI if it cannot. */
export const hasFirefox = (): boolean => isAvailable(firefoxPrerequisite);
