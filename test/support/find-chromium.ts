import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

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

const NOT_FOUND =
  'No browser was found. Install Chrome, Edge or Chromium (on Debian: apt install chromium-headless-shell), ' +
  'or set CHROME_PATH to its executable.';

/** The executable for browser tests: `CHROME_PATH` if it is set, otherwise an installed browser. */
export function findChromium(platform: NodeJS.Platform = process.platform): string {
  const chosen = process.env['CHROME_PATH'] ?? '';
  if (chosen !== '') {
    if (!isExecutable(chosen)) throw new Error(`CHROME_PATH names no executable: ${chosen}`);
    return chosen;
  }
  const found = usualPaths(platform).find(isExecutable);
  if (found === undefined) throw new Error(NOT_FOUND);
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
