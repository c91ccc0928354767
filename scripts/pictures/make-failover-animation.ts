import { writeFileSync } from 'node:fs';
import UPNG from 'upng-js';
import { build } from 'vite';
import { launchForScreenshots, newPage } from '../../test/support/browser.ts';
import { playStory } from '../../test/support/cluster-stories.ts';
import { importRun } from '../../test/support/screens/game-page.ts';
import { getPreviewUrl, servePreview } from '../../test/support/serve-built-app.ts';

const FILE = 'docs/pictures/failover.png';
/** With a reduced palette, the encoder leaves traces of earlier frames. */
const LOSSLESS = 0;
const MAX_STEPS = 40;
/** How long a frame is shown if its explanation is new, and if only a state has changed. */
const FRAME_MS = { explained: 2000, changed: 600 };
/** The time that a group needs to slide to its new owner. */
const SETTLE_MS = 1000;

/**
 * Records a failover in a fresh build as an animated PNG, with one frame per transition.
 * Usage: `npx tsx scripts/pictures/make-failover-animation.ts`.
 */
async function main(): Promise<void> {
  await build({ logLevel: 'warn' });
  const server = await servePreview();
  const browser = await launchForScreenshots();
  try {
    const page = await newPage(browser, { reducedMotion: false });
    await page.goto(getPreviewUrl(server));
    const [healthy] = playStory('power-loss');
    if (healthy === undefined) throw new Error('The story has no scenes');
    await importRun(page, healthy);
    // Keep captions and notices out of the pictures.
    await page.locator('.sound-captions, .message-layer').evaluateAll((layers: HTMLElement[]) => {
      for (const layer of layers) layer.style.display = 'none';
    });
    const frames: { image: UPNG.Image; text: string }[] = [];
    const record = async () => {
      await page.waitForTimeout(SETTLE_MS);
      const text = (await page.locator('.phase-text').textContent()) ?? '';
      const picture = await page.locator('.room').screenshot();
      frames.push({ image: UPNG.decode(new Uint8Array(picture).buffer), text });
    };
    await record();
    await page.getByRole('button', { name: /^Node NODE1/ }).click();
    await page.getByRole('combobox', { name: 'Fault' }).selectOption({ label: 'Power loss' });
    await page.getByRole('button', { name: 'Inject fault' }).click();
    await page.getByRole('button', { name: /^Node NODE1/ }).click();
    await page.mouse.move(0, 0);
    await record();
    const isOnline = () => page.getByRole('button', { name: 'Group EVS1 on NODE2: Online.' }).isVisible();
    for (let step = 0; step < MAX_STEPS && !(await isOnline()); step += 1) {
      await page.getByRole('button', { name: /^Step/ }).click();
      await record();
    }
    const { width = 0, height = 0 } = frames[0]?.image ?? {};
    const pixels = frames.flatMap(({ image }) => UPNG.toRGBA8(image));
    const delays = frames.map(({ text }, index) =>
      text === frames[index - 1]?.text ? FRAME_MS.changed : FRAME_MS.explained,
    );
    writeFileSync(FILE, new Uint8Array(UPNG.encode(pixels, width, height, LOSSLESS, delays)));
  } finally {
    await browser.close();
    await server.close();
  }
}

await main();
