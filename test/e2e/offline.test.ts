import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readFixture } from '../released/fixtures.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { importText } from '../support/screens/game-page.ts';
import { type StaticSite, serveFolder } from '../support/static-site.ts';

let folder: string;
let site: StaticSite;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
  cpSync('dist', folder, { recursive: true });
  site = await serveFolder(folder, '/a room/', {
    'Content-Security-Policy': "default-src 'self'; img-src 'self' data:",
  });
});
afterAll(async () => {
  await site.close();
  rmSync(folder, { recursive: true });
});

it('has no file that GitHub Pages would omit', () => {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  expect(files.filter((path) => /(?:^|[/\\])_/.test(path))).toEqual([]);
});

/** Simulates a new build by changing the page title and removing the matching asset. */
function deploy(title: string, removedAsset: RegExp): void {
  const edit = (file: string, from: RegExp, to: string) => {
    const path = join(folder, file);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  };
  edit('index.html', /<title>.*?<\/title>/, `<title>${title}</title>`);
  edit('offline-worker.js', /\("[0-9a-f]+"/, `("${title}"`);
  const removed = readdirSync(join(folder, 'assets')).filter((name) => removedAsset.test(name));
  expect(removed).toHaveLength(1);
  for (const name of removed) {
    rmSync(join(folder, 'assets', name));
    edit('offline-worker.js', new RegExp(`"assets/${name}",`), '');
  }
}

/** Returns the number of cached builds, or 0 until the service worker is fully active. */
const countCachedBuilds = (page: Page) =>
  page.evaluate(async () => {
    const { active, installing, waiting } = (await navigator.serviceWorker.getRegistration()) ?? {};
    return active?.state === 'activated' && !installing && !waiting ? (await caches.keys()).length : 0;
  });

async function cachedArchives(page: Page): Promise<readonly string[]> {
  const urls = await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys()).at(-1) ?? '');
    return (await cache.keys()).map(({ url }) => url);
  });
  return urls.filter((url) => url.includes('/assets/archive/'));
}

it('the game starts offline after one visit, and a new build does not break an open page', async () => {
  // IIS does not serve this type by default.
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.webp')) rmSync(join(folder, name));
  const page = await newPage(await workerBrowser(), { keepsGame: true });
  const missing: string[] = [];
  page.on('response', (response) => response.status() === 404 && missing.push(response.url()));
  await page.goto(`${site.url}#/`);
  const ready = page.getByText('Ready for offline use');
  await page.getByRole('link', { name: 'Settings' }).waitFor();
  expect(await ready.count()).toBe(0);
  await ready.waitFor();
  await expect.poll(() => countCachedBuilds(page)).toBe(1);
  expect(await cachedArchives(page)).toEqual([]);
  deploy('Next', /^settings-screen.*\.js$/);
  await page.getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('heading', { name: 'Settings' }).waitFor();
  expect(missing.filter((url) => !url.endsWith('.webp'))).toEqual([]);
  expect(pageProblems(page).filter((problem) => !problem.includes('status of 404'))).toEqual([]);
  await page.goto('about:blank');
  const answer = await page.goto(`${site.url}#/course`);
  expect(await answer?.text()).toContain('<title>Next</title>');
  await expect.poll(() => countCachedBuilds(page), { timeout: 60_000 }).toBe(2);
  expect(await cachedArchives(page)).toHaveLength(readdirSync('src/released/archive').length);
  await site.close();
  await page.goto('about:blank');
  await page.goto(`${site.url}#/play/01-first-cluster?seed=7`);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  expect(await ready.count()).toBe(0);
  await page.getByRole('button', { name: '☰ Menu' }).click();
  await ready.waitFor();
  // An unfinished run from an earlier release needs that release's engine.
  await page.goto(`${site.url}#/settings`);
  await importText(page, readFixture('10/04-first-virtual-server.middle.json').toString());
  await page.waitForURL(/#\/play\/04-first-virtual-server/);
  await page.context().close();
});
