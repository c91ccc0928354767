import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { findChromium } from './find-chromium.ts';

/** The browser settings to emulate for a page. */
export interface PageOptions {
  /** In CSS pixels. Defaults to the laptop size. */
  readonly viewport?: { readonly width: number; readonly height: number };
  /** Device pixels per CSS pixel. Browser zoom raises it and shrinks the viewport. */
  readonly pixelRatio?: number;
  readonly hasTouch?: boolean;
  /** The locale sent in `Accept-Language`. */
  readonly locale?: string;
  /** By default, motion is reduced unless the browser was launched with GPU compositing. */
  readonly reducedMotion?: boolean;
  /** Emulates forced colors, as in Windows high contrast mode. */
  readonly forcedColors?: boolean;
  readonly colorScheme?: 'dark' | 'light';
  /**
   * Allows the service worker to cache the game for offline use. Off by default because tests cannot observe
   * its requests.
   */
  readonly keepsGame?: boolean;
}

/** The viewport sizes that every screen must support. */
export const VIEWPORTS = {
  laptop: { width: 1440, height: 900 },
  small: { width: 1024, height: 768 },
  phone: { width: 390, height: 844 },
} as const;

/** The smallest common laptop screen. */
export const SMALL_LAPTOP = { width: 1366, height: 768 } as const;

/** Includes the flags that enable WebGL without a GPU. */
const CHROMIUM_FLAGS: readonly string[] = [
  '--disable-dev-shm-usage',
  '--use-gl=angle',
  '--use-angle=swiftshader',
  '--enable-unsafe-swiftshader',
  '--ignore-gpu-blocklist',
  '--disable-background-networking',
  '--disable-sync',
  '--no-first-run',
  '--font-render-hinting=none',
];

const TIMEOUT_MS = Number(process.env['CLUSTER_ROOM_TIMEOUT_MS'] ?? 120_000);
const problemsByPage = new WeakMap<Page, string[]>();

/** Flags that save CPU time in short-lived pages on a machine without a GPU. */
const LOW_CPU_FLAGS: readonly string[] = [
  // Compositing on the CPU costs half as much as emulating a GPU.
  '--disable-gpu-compositing',
  // The rack room does not use emulated WebGL, and detecting it takes each page 0.15 s.
  '--disable-3d-apis',
  '--force-prefers-reduced-motion',
  // A larger buffer wakes the audio threads less often.
  '--audio-buffer-size=8192',
  // A page closes before V8's top-tier compiler pays off, and a larger heap needs fewer collections.
  '--js-flags=--max-opt=2 --single-threaded --min-semi-space-size=32 --max-semi-space-size=64 --initial-old-space-size=256',
];

/**
 * Without memory for tiles, Chromium lays out, hit-tests and animates a page as usual, but draws no pixels.
 * That saves about a quarter of its CPU time.
 */
const NO_DRAWING_FLAG = '--force-gpu-mem-available-mb=0';

/** The folder for screenshots of the checked screens. If empty, no screenshots are taken. */
export const SCREENSHOT_FOLDER = process.env['CLUSTER_ROOM_PICTURES'] ?? '';

/** Launches Chromium for tests that do not look at pixels. The caller must close it. */
export async function launchBrowser(...flags: readonly string[]): Promise<Browser> {
  return launchForScreenshots(...(SCREENSHOT_FOLDER === '' ? [NO_DRAWING_FLAG] : []), ...flags);
}

/** Like `launchBrowser`, but the pages are drawn. */
export async function launchForScreenshots(...flags: readonly string[]): Promise<Browser> {
  return launchWithGpuCompositing(...LOW_CPU_FLAGS, ...flags);
}

/** Launches Chromium as it runs on a computer without a GPU: it composites on the CPU, and emulates WebGL. */
export const launchWithoutGpu = (): Promise<Browser> => launchWithGpuCompositing('--disable-gpu-compositing');

/**
 * Launches Chromium with GPU compositing and all of V8's compilers, as players have it. Use this for canvas
 * screenshots.
 */
export async function launchWithGpuCompositing(...flags: readonly string[]): Promise<Browser> {
  return chromium.launch({
    executablePath: findChromium(),
    headless: true,
    args: [...CHROMIUM_FLAGS, ...flags],
    // Chromium's sandbox does not work as root.
    chromiumSandbox: process.getuid?.() !== 0,
  });
}

const keptContexts = new WeakSet<BrowserContext>();

/** Exempts a page from `closePages`. */
export function keepOpen(page: Page): void {
  keptContexts.add(page.context());
}

/** Closes the pages that earlier tests opened. An open game keeps using CPU time. */
export async function closePages(browser: Browser): Promise<void> {
  const contexts = browser.contexts().filter((context) => !keptContexts.has(context));
  await Promise.all(contexts.map((context) => context.close()));
}

/** Maps names such as `class.test` to this computer. The browser treats them as insecure LAN origins. */
export const TEST_HOSTS_FLAG = '--host-resolver-rules=MAP *.test 127.0.0.1';

let sharedBrowser: Promise<Browser> | undefined;

/** Returns the browser that this worker's test files share, after `closePages`. It exits with the worker. */
export async function workerBrowser(): Promise<Browser> {
  const existing = await sharedBrowser;
  if (existing?.isConnected() === true) {
    await closePages(existing);
    return existing;
  }
  sharedBrowser = launchBrowser(TEST_HOSTS_FLAG);
  return sharedBrowser;
}

/** Opens a page in a new context with isolated storage. Close the context to close the page. */
export async function newPage(browser: Browser, options: PageOptions = {}): Promise<Page> {
  const motion = options.reducedMotion === true ? 'reduce' : 'no-preference';
  const context = await browser.newContext({
    viewport: options.viewport ?? VIEWPORTS.laptop,
    deviceScaleFactor: options.pixelRatio ?? 1,
    hasTouch: options.hasTouch ?? false,
    locale: options.locale ?? 'en-GB',
    reducedMotion: options.reducedMotion === undefined ? null : motion,
    forcedColors: options.forcedColors === true ? 'active' : 'none',
    colorScheme: options.colorScheme ?? 'dark',
    timezoneId: 'UTC',
    acceptDownloads: true,
    serviceWorkers: options.keepsGame === true ? 'allow' : 'block',
  });
  // Software rendering can take a minute on a machine that is also compiling.
  context.setDefaultTimeout(TIMEOUT_MS);
  context.setDefaultNavigationTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  const problems: string[] = [];
  problemsByPage.set(page, problems);
  page.on('pageerror', (error) => problems.push(`uncaught: ${error.message}`));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(`console: ${message.text()}`);
  });
  page.on('requestfailed', (request) => {
    // Ignore requests that the page canceled, such as a sound download during navigation.
    if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
    problems.push(`request failed: ${request.url()}`);
  });
  return page;
}

/**
 * Returns the uncaught errors, console errors and failed requests of a page created by `newPage`, in order.
 */
export function pageProblems(page: Page): readonly string[] {
  return problemsByPage.get(page) ?? [];
}

/** Forgets the problems recorded so far, before another test uses the page. */
export function clearPageProblems(page: Page): void {
  problemsByPage.get(page)?.splice(0);
}

/** Waits until the page has run this many animation frames. */
export async function waitForFrames(page: Page, count = 2): Promise<void> {
  await page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  }, count);
}
