import type { Page } from 'playwright-core';
import { inject } from 'vitest';
import type { Command } from '#domain';
import type { Session } from '#session';
import { clearPageProblems } from '../browser.ts';
import { createPageLender } from '../page-lender.ts';

const borrowPage = createPageLender({ load: (page) => page.goto(inject('serverScreenUrl')), reset: unmount });

/**
 * Shows a server's screen without the rest of the game, on a page that the tests in a worker share. The page
 * also has the speed control and the list of running jobs.
 */
export async function mountServerScreen(session: Session, node: string): Promise<Page> {
  const page = await borrowPage();
  clearPageProblems(page);
  const save = JSON.stringify(session.save());
  await page.evaluate(async (run) => (await window.serverScreen).mount(run.save, run.node), { save, node });
  await page.locator('.kvm').waitFor();
  return page;
}

/** Submits a command that the server screen does not offer, such as a change to the wiring. */
export const submitCommand = (page: Page, command: Command): Promise<void> =>
  page.evaluate(
    async (json) => (await window.serverScreen).submit(JSON.parse(json)),
    JSON.stringify(command),
  );

/** Returns the commands that were submitted since `mountServerScreen`, including rejected ones. */
export const listSubmittedCommands = (page: Page): Promise<readonly Command[]> =>
  page.evaluate(async () => (await window.serverScreen).listSubmittedCommands());

async function unmount(page: Page): Promise<void> {
  await page.evaluate(async () => (await window.serverScreen).unmount());
  await page.locator('.kvm').waitFor({ state: 'detached' });
}
