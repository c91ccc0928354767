import { expect, it, onTestFinished } from 'vitest';
import type { BuildProgress } from '../../scripts/start/build-process.ts';
import { createProgressHandler } from '../../scripts/start/progress-handler.ts';
import { createGameStaticHandler, localGameUrl, serveGame } from '../../src/cli/game-server.ts';
import { axeViolations } from '../support/axe.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { findFreePort } from '../support/free-port.ts';

it('shows the progress and the error of a build, and then loads the game at the same route', async () => {
  let progress: BuildProgress | null = { finished: [] };
  const port = await findFreePort();
  const server = await serveGame(
    port,
    createProgressHandler(() => progress, createGameStaticHandler()),
  );
  if (typeof server === 'string') throw new Error(`The server did not start: ${server}`);
  onTestFinished(() => void server.close());
  const page = await newPage(await workerBrowser(), { locale: 'de-DE' });
  const url = `${localGameUrl(port)}#/settings`;

  expect((await page.goto(url))?.status()).toBe(503);
  expect((await fetch(`${localGameUrl(port)}offline-worker.js`)).status).toBe(503);
  progress = { finished: ['levels'] };
  await page.getByText('Level kompilieren Fertig').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  progress = { finished: ['levels'], error: 'level.yaml:3:1: <id> is missing.' };
  await page.getByRole('alert').getByText('level.yaml:3:1: <id> is missing.').waitFor();

  progress = null;
  await page.getByRole('heading', { name: 'Einstellungen' }).waitFor();
  expect(page.url()).toBe(url);
  expect(pageProblems(page).filter((problem) => !problem.includes('status of 503'))).toEqual([]);
});
