import { mkdirSync } from 'node:fs';
import { build } from 'vite';
import { seconds } from '#kernel';
import { launchBrowser } from '../../test/support/browser.ts';
import { DesktopDriver } from '../../test/support/screens/desktop-driver.ts';
import { importRun, openGamePage } from '../../test/support/screens/game-page.ts';
import { sessionNearEvent, wonSession } from '../../test/support/screens/session-fixtures.ts';
import { getPreviewUrl, servePreview } from '../../test/support/serve-built-app.ts';

const FOLDER = 'docs/pictures';
/** At this point in the outage, the group is coming online on the other node. */
const TIME_AFTER_FAULT_MS = seconds(40);

/** Takes the README screenshots from a fresh build. Usage: `npx tsx scripts/pictures/make-pictures.ts`. */
async function main(): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  await build({ logLevel: 'warn' });
  const server = await servePreview();
  const browser = await launchBrowser();
  try {
    const room = await openGamePage(browser, getPreviewUrl(server));
    await importRun(room, sessionNearEvent('fault.struck', TIME_AFTER_FAULT_MS));
    await room.getByRole('button', { name: 'No, thanks' }).click();
    await room.waitForTimeout(3000);
    await room.screenshot({ path: `${FOLDER}/rack-room.png` });
    const desk = new DesktopDriver(room);
    await desk.openScreen('NODE2');
    await desk.start('Administrative Tools', 'Cluster Administrator');
    await desk.press('OK');
    await room.getByRole('treegrid').getByText('EVS1', { exact: true }).click();
    await room.waitForTimeout(2000);
    await room.screenshot({ path: `${FOLDER}/room.png` });
    const debrief = await openGamePage(browser, getPreviewUrl(server));
    await importRun(debrief, wonSession());
    await debrief.reload();
    await debrief.waitForTimeout(3000);
    await debrief.screenshot({ path: `${FOLDER}/debrief.png` });
  } finally {
    await browser.close();
    await server.close();
  }
}

await main();
