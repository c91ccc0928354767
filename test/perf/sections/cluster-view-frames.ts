import type { Browser, Page } from 'playwright-core';
import { ms } from '#kernel';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { launchWithoutGpu, newPage } from '../../support/browser.ts';
import { importRun } from '../../support/screens/game-page.ts';
import { loopProbe } from '../bench-page.ts';
import { type BenchSection, type Measurement, median, quantile } from '../measure.ts';
import { serveApp, servePages } from '../sites.ts';

const ROUNDS = 3;
const THROTTLE = 4;
/** The measured period starts shortly before the regroup and covers the move and the first resources. */
const FAILOVER = { fromMs: 6000, lengthMs: 12_000 };
const BASELINE_MS = 4000;
const SETTLING_MS = 2500;
const IDLE_MS = 6000;

/** Records the browser's animation frames, and counts those in which the racks were drawn or a pulse moved. */
const FRAME_COUNTER = `(() => {
  window.frameCounts = { times: [], drawn: 0 };
  let hasDrawn = false;
  const context = document.querySelector('.room-canvas canvas')?.getContext('2d');
  if (context) {
    // Phaser's Canvas renderer calls this for each camera, and its result is unchanged.
    context.transform = function (...matrix) {
      hasDrawn = true;
      CanvasRenderingContext2D.prototype.transform.apply(this, matrix);
    };
    const changes = { subtree: true, attributeFilter: ['style'] };
    new MutationObserver(() => { hasDrawn = true; }).observe(document.querySelector('.cluster-display'), changes);
  }
  const count = (time) => {
    window.frameCounts.times.push(time);
    window.frameCounts.drawn += Number(hasDrawn);
    hasDrawn = false;
    requestAnimationFrame(count);
  };
  requestAnimationFrame(count);
})()`;

/** Measures the whole game, including the engine and the panels, with the cluster view beside the racks. */
export const clusterViewBenchmark: BenchSection = {
  name: 'failover',
  run: async () => {
    const app = await serveApp();
    const others = await servePages('pages');
    const browser = await launchWithoutGpu();
    try {
      const failover: number[] = [];
      const empty: number[] = [];
      const failoverFrames: number[] = [];
      const pictureFrames: number[] = [];
      for (let round = 0; round < ROUNDS; round += 1) {
        const game = await openEightNodes(browser, app.url, { hasFailure: true });
        failover.push(await scriptMsPerFrame(game, FAILOVER.lengthMs, () => play(game)));
        empty.push(
          await scriptMsPerFrame(await openPhaserPage(browser, `${others.url}empty.html`), BASELINE_MS),
        );
        const unthrottled = await openEightNodes(browser, app.url, { hasFailure: true });
        await play(unthrottled);
        failoverFrames.push(await p95FrameMs(unthrottled, FAILOVER.lengthMs));
        pictureFrames.push(
          await p95FrameMs(await openPhaserPage(browser, `${others.url}picture.html`), BASELINE_MS),
        );
      }
      return [
        {
          name: 'Script time per frame: eight-node failover vs. empty scene, CPU throttled 4x',
          value: median(failover) / median(empty),
          unit: 'x',
          limit: 5.9,
          sense: 'at most',
          detail: `${median(failover).toFixed(2)} ms vs. ${median(empty).toFixed(2)} ms`,
        },
        {
          name: 'p95 frame time: eight-node failover vs. full-screen WebGL image',
          value: median(failoverFrames) / median(pictureFrames),
          unit: 'x',
          limit: 0.6,
          sense: 'at most',
          detail: `${median(failoverFrames).toFixed(1)} ms vs. ${median(pictureFrames).toFixed(1)} ms`,
        },
        await idleFrames(await openEightNodes(browser, app.url, {}), 'Frames drawn with heartbeats', 10),
        await idleFrames(
          await openEightNodes(browser, app.url, { reducedMotion: true }),
          'Frames drawn with heartbeats, reduced motion',
          0,
        ),
      ];
    } finally {
      await browser.close();
      await app.close();
      await others.close();
    }
  },
};

async function openEightNodes(
  browser: Browser,
  url: string,
  { hasFailure = false, reducedMotion = false },
): Promise<Page> {
  const session = createTemplateSession('eight-nodes');
  if (hasFailure) {
    session.submit(
      { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE3' } },
      'instructor',
    );
    session.advanceTo(ms(FAILOVER.fromMs));
  }
  const page = await newPage(browser, { reducedMotion });
  await page.goto(url);
  await importRun(page, session);
  await page.locator('.cluster-hotspots').waitFor();
  // The first key press loads the sounds.
  await page.keyboard.press('Shift');
  await page.waitForTimeout(SETTLING_MS);
  return page;
}

async function openPhaserPage(browser: Browser, url: string): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(url);
  await page.waitForFunction(loopProbe.isReady);
  await page.waitForTimeout(SETTLING_MS);
  return page;
}

/** Presses the shortcut for real-time speed. */
const play = (page: Page) => page.keyboard.press('1');

async function countFrames(page: Page, durationMs: number): Promise<{ times: number[]; drawn: number }> {
  await page.evaluate(FRAME_COUNTER);
  await page.waitForTimeout(durationMs);
  return page.evaluate('window.frameCounts');
}

async function scriptMsPerFrame(page: Page, durationMs: number, start = async () => {}): Promise<number> {
  const cdp = await page.context().newCDPSession(page);
  const scriptMs = async () => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    return (metrics.find(({ name }) => name === 'ScriptDuration')?.value ?? Number.NaN) * 1000;
  };
  await cdp.send('Performance.enable');
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: THROTTLE });
  await start();
  const before = await scriptMs();
  const { times } = await countFrames(page, durationMs);
  const script = (await scriptMs()) - before;
  await page.context().close();
  return script / times.length;
}

async function p95FrameMs(page: Page, durationMs: number): Promise<number> {
  const { times } = await countFrames(page, durationMs);
  await page.context().close();
  return quantile(
    times.slice(1).map((time, index) => time - (times[index] ?? time)),
    0.95,
  );
}

async function idleFrames(page: Page, name: string, limit: number): Promise<Measurement> {
  await play(page);
  const { drawn } = await countFrames(page, IDLE_MS);
  await page.context().close();
  const detail = `${drawn} in ${IDLE_MS / 1000} s`;
  return { name, value: drawn / (IDLE_MS / 1000), unit: 'per second', limit, sense: 'at most', detail };
}
