import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { findChromium } from '../../support/find-chromium.ts';

describe('findChromium', () => {
  let folder: string;
  const install = (name: string) => {
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
    chmodSync(file, 0o755);
    return file;
  };
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
    vi.stubEnv('CHROME_PATH', '');
    vi.stubEnv('PATH', `${join(folder, 'empty')}${delimiter}${folder}`);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('uses CHROME_PATH if it is set', () => {
    install('chromium');
    vi.stubEnv('CHROME_PATH', process.execPath);
    expect(findChromium('linux')).toBe(process.execPath);
  });

  it('throws instead of searching if CHROME_PATH is invalid', () => {
    install('chromium');
    vi.stubEnv('CHROME_PATH', '/nowhere/chromium');
    expect(findChromium).toThrow('CHROME_PATH names no executable: /nowhere/chromium');
  });

  it('prefers the headless shell to other installed browsers', () => {
    const chromium = install('chromium');
    expect(findChromium('linux')).toBe(chromium);
    const shell = install('chromium-headless-shell');
    expect(findChromium('linux')).toBe(shell);
  });

  it.each([
    ['win32', 'PROGRAMFILES', 'Google/Chrome/Application/chrome.exe'],
    ['win32', 'PROGRAMFILES(X86)', 'Microsoft/Edge/Application/msedge.exe'],
    ['win32', 'LOCALAPPDATA', 'Chromium/Application/chrome.exe'],
    ['darwin', 'HOME', 'Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
    ['linux', 'PATH', 'microsoft-edge'],
  ] as const)('finds a browser on %s under %s', (platform, variable, program) => {
    for (const name of ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA']) vi.stubEnv(name, '');
    vi.stubEnv(variable, folder);
    const executable = install(program);
    expect(findChromium(platform)).toBe(executable);
  });

  it('suggests a package to install if no browser is found', () => {
    expect(() => findChromium('linux')).toThrow('apt install chromium-headless-shell');
  });
});
