import type { Browser } from 'playwright-core';
import { getLevelActivity, type SaveFile } from '#session';
import { launchWithoutGpu, newPage } from '../../support/browser.ts';
import { plantMistakes } from '../../support/planted-runs.ts';
import { runRecord, seedBrowserStore } from '../../support/screens/game-page.ts';
import { measureBaselineMs } from '../baseline.ts';
import { type BenchSection, median } from '../measure.ts';
import { serveApp } from '../sites.ts';

const LABS = 18;
const WINDOW_SETTLE_MS = 1500;
/** About one second. */
const LIMIT = 9;

/** Returns one run with planted mistakes for each of the first labs that the seeds select. */
function createRuns(): readonly SaveFile[] {
  const runs = new Map<string, SaveFile>();
  for (let seed = 3; runs.size < LABS; seed += 5) {
    const { run } = plantMistakes(seed);
    const isLab = getLevelActivity(run.level).coach === 'steps';
    if (isLab && run.report().medal !== 'gold' && !runs.has(run.level.id)) runs.set(run.level.id, run.save());
  }
  return [...runs.values()];
}

async function timeFirstFinding(browser: Browser, url: string, save: SaveFile): Promise<number> {
  const { levelId, world } = save;
  const page = await newPage(browser);
  await page.goto(url);
  await page.getByRole('main').waitFor();
  await seedBrowserStore(page, `run:${levelId}`, { ...runRecord(save, world.goal.outcome), levelId });
  await page.waitForTimeout(WINDOW_SETTLE_MS);
  const time: number = await page.evaluate(`new Promise((done) => {
    let verdictAt;
    new MutationObserver(() => {
      if (document.querySelector('.verdict-answers')) verdictAt ??= performance.now();
      if (document.querySelector('.lead-card button')) done(performance.now() - verdictAt);
    }).observe(document.body, { childList: true, subtree: true });
    location.hash = '#/debrief/${levelId}';
  })`);
  await page.context().close();
  return time;
}

/** Opens the debriefs of stored runs, whose analysis has not had the head start that it gets in the room. */
export const firstFindingBenchmark: BenchSection = {
  name: 'debrief',
  async run() {
    const runs = createRuns();
    const app = await serveApp();
    const browser = await launchWithoutGpu();
    try {
      const [times, baselines] = [[] as number[], [] as number[]];
      for (const save of runs) {
        baselines.push(measureBaselineMs());
        times.push(await timeFirstFinding(browser, app.url, save));
        console.log(`${save.levelId}: ${times.at(-1)?.toFixed(0)} ms`);
      }
      const quick = times.filter((time) => time <= 1000).length;
      return [
        {
          name: 'From the verdict to the first finding, median',
          value: median(times) / median(baselines),
          unit: 'baselines',
          limit: LIMIT,
          sense: 'at most',
          detail: `${median(times).toFixed(0)} ms; ${quick} of ${LABS} labs within a second`,
        },
      ];
    } finally {
      await browser.close();
      await app.close();
    }
  },
};
