import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { startLtiSite } from '../support/class/lti-browser.ts';
import { DEEP_LINKING } from '../support/class/lti-platform.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const { folder, server, platform, close } = await startLtiSite(false);
afterAll(close);

async function run(...args: readonly string[]): Promise<string> {
  const command = [await compiledProgram(), 'class', ...args, '--data', folder];
  return (await promisify(execFile)(process.execPath, command)).stdout;
}

async function register(): Promise<void> {
  const page = await newPage(await workerBrowser());
  const url = platform.registrationUrl(/http\S+/.exec(await run('lti-register'))?.[0] ?? '');
  await page.goto(`${platform.url}/keys`);
  await page.evaluate("addEventListener('message', ({ data }) => { document.title = data.subject; })");
  const opened = page.waitForEvent('popup');
  await page.evaluate(`void open(${JSON.stringify(url)})`);
  const popup = await opened;
  await popup.getByText('Registration complete').waitFor();
  expect(await findScreenProblems(popup, 'lti registration')).toEqual([]);
  await popup.getByRole('button', { name: 'Close' }).press('Enter');
  await expect.poll(() => page.title()).toBe('org.imsglobal.lti.close');
  await popup.goto(url);
  await popup.getByText('has expired or has already been used').waitFor();
  await page.context().close();
}

it('an administrator registers an LMS, an instructor adds a lab and an exam, and a learner starts the exam', async () => {
  await register();
  const page = await newPage(await workerBrowser());
  const logIn = `${server.url}/lti/login?${new URLSearchParams({ iss: platform.url, login_hint: 't' })}`;
  platform.browserLaunch = platform.deepLinking();
  await page.goto(logIn);
  for (const query of ['01 module 4 medium', 'exams in brief']) {
    await page.getByRole('searchbox').fill(query);
    await page.getByText(/^1 of \d+ activities$/).waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
  }
  await page.getByRole('searchbox').fill('');
  await page.getByLabel('Grading rule for labs').selectOption('first');
  expect(await findScreenProblems(page, 'lti picker')).toEqual([]);
  await page.getByRole('button', { name: 'Add to course' }).press('Enter');
  await page.getByText('Content added').waitFor();
  const custom = { exam: 'clusters-in-brief', review: 'held' };
  expect(platform.selections[0]?.[`${DEEP_LINKING}content_items`]).toMatchObject([
    { custom: { level: '01-first-cluster', rule: 'first' } },
    { custom },
  ]);

  platform.browserLaunch = { claims: { 'https://purl.imsglobal.org/spec/lti/claim/custom': custom } };
  await page.goto(logIn);
  await page.getByRole('button', { name: 'Start exam' }).click();
  await page.getByRole('button', { name: 'End exam' }).waitFor();
  expect(pageProblems(page)).toEqual([]);

  const list = await run('lti-list');
  expect(list).toContain(`issuer: "${platform.url}"`);
  await run('lti-remove', list.split(' ')[0] ?? '');
  await page.goto(logIn);
  await page.getByText('is not registered with the class server').waitFor();
  await expect(run('lti-remove', 'none')).rejects.toThrow('There is no registration');
});
