import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readFixture, readJsonFixture } from '../released/fixtures.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { findFreePort } from '../support/free-port.ts';
import { importRun, importText } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';

const EVIDENCE = '14/evidence-unsigned.json';
let home: string;
let port: number;
let program: ChildProcess;

/** Starts the program with its default settings and a temporary home folder. */
async function startProgram(): Promise<void> {
  const { CLUSTER_ROOM_DATA: _, ...env } = process.env;
  program = spawn(process.execPath, ['program/cli/cluster-room.js', '--port', `${port}`, '--no-open'], {
    env: { ...env, HOME: home, USERPROFILE: home },
  });
  await once(program.stdout ?? expect.fail(), 'data');
}

async function stopProgram(): Promise<void> {
  if (program.kill()) await once(program, 'exit');
}

async function openEmptyBrowser(host = '127.0.0.1'): Promise<Page> {
  const page = await newPage(await workerBrowser());
  await page.goto(`http://${host}:${port}/`);
  return page;
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const go = (page: Page, hash: string) => page.evaluate(`location.hash = '${hash}'`);

function countFiles(prefix: string): number {
  const folder = join(home, '.cluster-room', 'progress');
  const paths = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return paths.filter((path) => path.split(/[\\/]/).at(-1)?.startsWith(prefix)).length;
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'disk-copy-'));
  port = await findFreePort();
  await startProgram();
});
afterEach(async () => {
  await stopProgram();
  rmSync(home, { recursive: true });
});

it('offers the copy on disk to a wiped browser, and keeps it if the user declines', async () => {
  const first = await openEmptyBrowser();
  await first.getByRole('link', { name: /^Start/ }).waitFor();
  await importText(first, readFixture(EVIDENCE).toString());
  const points = `${readJsonFixture<{ result: { points: number } }>(EVIDENCE).result.points}`;
  await first.locator('.exam-result').getByText(points).first().waitFor();
  const resultUrl = first.url();
  await go(first, '#/settings');
  await importRun(
    first,
    sessionBeforeCommand(({ type }) => type === 'createCluster'),
  );
  await expect.poll(() => [countFiles('evidence+'), countFiles('run+')]).toEqual([1, 1]);
  expect(pageProblems(first)).toEqual([]);
  await first.context().close();

  const declining = await openEmptyBrowser();
  await declining.getByRole('heading', { name: 'Restore your progress?' }).waitFor();
  expect(await findScreenProblems(declining, 'restore offer')).toEqual([]);
  await button(declining, 'Start without restoring').click();
  await go(declining, '#/settings');
  await button(declining, 'Manage other copies').click();
  expect(await findScreenProblems(declining, 'other copies')).toEqual([]);
  await declining.context().close();

  const wiped = await openEmptyBrowser();
  await wiped.locator('button:focus').getByText('Restore progress').waitFor();
  await wiped.keyboard.press('Enter');
  await wiped.locator('a[href*="#/play/"]').getByText('Continue').waitFor();
  await wiped.goto(resultUrl);
  await wiped.locator('.exam-result').getByText(points).first().waitFor();
  expect(countFiles('evidence+')).toBe(2);

  await go(wiped, '#/settings');
  await button(wiped, 'Reset everything').click();
  await button(wiped, 'Delete everything').click();
  await expect.poll(() => countFiles('evidence+')).toBe(1);
  await button(wiped, 'Manage other copies').click();
  await button(wiped, 'Delete copy').click();
  await wiped
    .getByRole('dialog', { name: 'Delete this copy?' })
    .getByRole('button', { name: 'Delete copy' })
    .click();
  await expect.poll(() => countFiles('evidence+')).toBe(0);
  expect(pageProblems(wiped)).toEqual([]);
  await wiped.context().close();
});

it('shows that the copy cannot be written, until the program is back', async () => {
  const page = await openEmptyBrowser();
  await page.getByRole('link', { name: /^Start/ }).waitFor();
  await importRun(
    page,
    sessionBeforeCommand(({ type }) => type === 'createCluster'),
  );
  await go(page, '#/settings');
  await importText(
    page,
    JSON.stringify(sessionBeforeCommand(({ type }) => type === 'pressPowerButton').save()),
  );
  await button(page, 'Open imported run').waitFor();
  expect(await findScreenProblems(page, 'archived import')).toEqual([]);
  await stopProgram();
  await page.getByRole('checkbox', { name: 'Mute all sounds' }).check();
  const warning = page.getByRole('alert').getByText('The Cluster Room program is not responding.');
  await warning.waitFor();
  await startProgram();
  await warning.waitFor({ state: 'detached' });
  await expect.poll(() => countFiles('settings')).toBe(1);
  await page.context().close();
});

it('gives a page under another host name no copy and no errors', async () => {
  const page = await openEmptyBrowser('other.test');
  await importText(page, readFixture(EVIDENCE).toString());
  await page.locator('.exam-result').waitFor();
  await go(page, '#/settings');
  await page.getByText('saved only in this browser').waitFor();
  expect([pageProblems(page), countFiles('')]).toEqual([[], 0]);
  await page.context().close();
});
