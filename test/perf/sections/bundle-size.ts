import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { launchWithGpuCompositing, newPage } from '../../support/browser.ts';
import type { BenchSection, Measurement } from '../measure.ts';
import { type Site, serveApp } from '../sites.ts';

const COURSE_LIMIT_KB = 200;
const ROOM_LIMIT_KB = 1425;

/** Measures the gzipped size of the scripts that the browser actually requests, so no chunk can be missed. */
export const bundleSizeBenchmark: BenchSection = {
  name: 'size',
  run: async () => {
    const site = await serveApp();
    const browser = await launchWithGpuCompositing();
    try {
      return await measureBundleSize(browser, site);
    } finally {
      await browser.close();
      await site.close();
    }
  },
};

type Build = Pick<Site, 'url' | 'folder'>;

/** Measures a served build against the size budgets. The slow tier also runs this, on its own build. */
export async function measureBundleSize(browser: Browser, site: Build): Promise<readonly Measurement[]> {
  const page = await newPage(browser);
  const scripts = watchScripts(page, site);
  await page.goto(`${site.url}#/`);
  await page.getByRole('heading', { level: 1 }).first().waitFor();
  await page.goto(`${site.url}#/course`);
  await page.getByRole('heading', { level: 1 }).first().waitFor();
  await page.waitForLoadState('networkidle');
  const course = measureGzipSize(scripts, site);
  await page.goto(`${site.url}#/play/01-first-cluster?seed=7`);
  // A real click would also load the audio code.
  await page.getByRole('button', { name: 'Cluster view' }).dispatchEvent('click');
  await page.locator('.cluster-display canvas').waitFor();
  await page.waitForLoadState('networkidle');
  const room = measureGzipSize(scripts, site);
  await page.context().close();
  return [
    row('JavaScript for the title screen and course map', course, COURSE_LIMIT_KB),
    row('Total JavaScript for the rack room', room, ROOM_LIMIT_KB),
  ];
}

interface ScriptSize {
  readonly kilobytes: number;
  readonly files: number;
}

/** Collects the paths of the scripts that the page requests from now on. */
export function watchScripts(page: Page, site: Build): Set<string> {
  const scripts = new Set<string>();
  page.on('response', (response) => {
    const { pathname, origin } = new URL(response.url());
    if (origin === new URL(site.url).origin && pathname.endsWith('.js')) scripts.add(pathname);
  });
  return scripts;
}

function measureGzipSize(scripts: ReadonlySet<string>, site: Build): ScriptSize {
  const bytes = [...scripts].map(
    (path) => gzipSync(readFileSync(join(site.folder, path)), { level: 9 }).length,
  );
  return { kilobytes: bytes.reduce((sum, size) => sum + size, 0) / 1000, files: scripts.size };
}

function row(name: string, { kilobytes, files }: ScriptSize, limit: number): Measurement {
  // If the page requested no scripts, the measurement failed.
  const value = files === 0 ? Number.NaN : kilobytes;
  return { name, value, unit: 'kB gzip', limit, sense: 'at most', detail: `${files} files` };
}
