import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isAvailable, type Prerequisite } from './prerequisite.ts';

/** The executable for the Firefox test: `FIREFOX_PATH` if it is set, otherwise Debian's Firefox. */
export function findFirefox(): string | undefined {
  const onPath = (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, 'firefox-esr'));
  return process.env['FIREFOX_PATH'] || onPath.find(existsSync);
}

export const firefoxPrerequisite: Prerequisite = {
  remedy:
    'Firefox was not found. Install it (on Debian: apt install firefox-esr), or set FIREFOX_PATH to its executable.',
  isInstalled: () => findFirefox() !== undefined,
};

/** Whether the Firefox test can run. Throws in CI if it cannot. */
export const hasFirefox = (): boolean => isAvailable(firefoxPrerequisite);
