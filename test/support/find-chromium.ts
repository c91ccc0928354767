import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isAvailable, type Prerequisite } from './prerequisite.ts';

/** Commands to look for on the PATH, the fastest browser first. */
const COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'microsoft-edge-stable',
  'microsoft-edge',
];
const WINDOWS_PROGRAMS = [
  'Google/Chrome/Application/chrome.exe',
  'Chromium/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
];
const MACOS_PROGRAMS = ['Google Chrome', 'Chromium', 'Microsoft Edge'].map(
  (name) => `Applications/${name}.app/Contents/MacOS/${name}`,
);

/** The browser that the browser tests need. */
export const browserPrerequisite: Prerequisite = {
  remedy:
    'No browser was found. Install Chrome, Edge or Chromium (on Debian: apt install chromium-headless-shell), ' +
    'or set CHROME_PATH to its executable.',
  // An invalid CHROME_PATH must fail the tests rather than skip them.
  isInstalled: () => Boolean(process.env['CHROME_PATH']) || usualPaths(process.platform).some(isExecutable),
};

/** Whether browser tests can run. Throws in CI if they cannot. */
export const hasBrowser = (): boolean => isAvailable(browserPrerequisite);

/** The executable for browser tests: `CHROME_PATH` if it is set, otherwise an installed browser. */
export function findChromium(platform: NodeJS.Platform = process.platform): string {
  const chosen = process.env['CHROME_PATH'] ?? '';
  if (chosen !== '') {
    if (!isExecutable(chosen)) throw new Error(`CHROME_PATH names no executable: ${chosen}`);
    return chosen;
  }
  const found = usualPaths(platform).find(isExecutable);
  if (found === undefined) throw new Error(browserPrerequisite.remedy);
  return found;
}

function usualPaths(platform: NodeJS.Platform): readonly string[] {
  const { env } = process;
  if (platform === 'win32')
    return pathsIn([env['LOCALAPPDATA'], env['PROGRAMFILES'], env['PROGRAMFILES(X86)']], WINDOWS_PROGRAMS);
  const onPath = pathsIn((env['PATH'] ?? '').split(delimiter), COMMANDS);
  return platform === 'darwin' ? [...pathsIn([env['HOME'], '/'], MACOS_PROGRAMS), ...onPath] : onPath;
}

function pathsIn(folders: readonly (string | undefined)[], programs: readonly string[]): readonly string[] {
  return programs.flatMap((program) => folders.flatMap((folder) => (folder ? join(folder, program) : [])));
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
