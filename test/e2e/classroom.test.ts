import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, inject, it } from 'vitest';
import type { DeskOverview, LogEntry } from '#classroom';
import { closePages, newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, openStandaloneForm } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { setSpeed } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

/**
 * The number of browser desks, headless desks and server kills. There must be at least one kill per fault.
 */
const [BROWSERS = 2, CLIENTS = 4, KILLS = 3] = (process.env['CLUSTER_ROOM_CLASS'] ?? '2,4,3')
  .split(',')
  .map(Number);
/** A host name that the browser treats as an insecure LAN origin. */
const HOST = 'class.test';
const NAMES = Array.from({ length: BROWSERS }, (_, index) =>
  index === 0 ? '=Anna' : `<b>Bert ${index}</b>`,
);
/** The faults to inject, with their labels and recipients: one desk, a mixed group, and everyone (`null`). */
const FAULTS = [
  { kind: 'power', label: 'Power loss', on: ['=Anna'] },
  { kind: 'nic', label: 'Adapter or port failure', on: [...NAMES.slice(1, 3), 'Desk 1', 'Desk 3'] },
  { kind: 'serviceCrash', label: 'Cluster service crash', on: null },
] as const;

let server: ServerProcess;
let browser: Browser;
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-class-'));

beforeAll(async () => {
  // Global setup has already built the game files that the server hosts.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([workerBrowser(), server.start()]);
});

afterEach(() => closePages(browser));
afterAll(async () => {
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name });

async function createClassAsInstructor(address: string): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(`${address}#/trainer`);
  await page.getByLabel('Password').fill('wrong');
  await button(page, 'Sign in').click();
  await page.getByRole('alert').getByText('password is incorrect. Try again.').waitFor();
  await page.getByLabel('Password').fill(server.password);
  await page.keyboard.press('Enter');
  await openStandaloneForm(page, 'class');
  await page.getByLabel('Level').selectOption('06-somebody-elses-cluster');
  await button(page, 'Create class').click();
  await page.getByText('No one has joined yet').waitFor();
  return page;
}

/** An insecure origin cannot read the clipboard, so the link is pasted into a message that is not sent. */
async function copyJoinLink(page: Page): Promise<string> {
  await button(page, 'Copy join link').click();
  await page.getByText('Copied.').waitFor();
  await button(page, 'Send message').click();
  const field = page.getByLabel('Message', { exact: true });
  await field.press('Control+v');
  const pasted = await field.inputValue();
  await button(page, 'Cancel').click();
  return pasted;
}

async function joinInBrowser(joinUrl: string, name: string): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(joinUrl);
  const field = page.getByLabel('Your name');
  // Wait for the page to load, or it will miss the language change.
  await field.waitFor();
  if (name === '=Anna') expect(await findScreenProblems(page, 'join')).toEqual([]);
  await field.fill(name);
  await page.keyboard.press('Enter');
  return page;
}

/** Selects the desks, injects the fault and clears the selection. */
async function injectFault(instructor: Page, { label, on }: (typeof FAULTS)[number]): Promise<void> {
  const chosen = (on ?? []).map((name) =>
    instructor.getByRole('checkbox', { name: `Select ${name}`, exact: true }),
  );
  for (const box of chosen) await box.check();
  await button(instructor, 'Inject fault').click();
  await instructor.getByLabel('Fault type').selectOption({ label });
  const all = on?.length ?? BROWSERS + CLIENTS;
  await instructor.getByText(new RegExp(`^Trainees affected: [1-9]\\d* of ${all}$`)).waitFor();
  if (on === null) expect(await findScreenProblems(instructor, 'inject fault')).toEqual([]);
  await button(instructor, /^Inject$/).click();
  await instructor.getByRole('dialog').waitFor({ state: 'detached' });
  for (const box of chosen) await box.uncheck();
}

/** Returns the faults injected at each desk, according to the logs on the server. */
async function listInjectedFaults(instructor: InstructorClient, desks: readonly DeskOverview[]) {
  const injected = desks.map(async ({ id, name }) => {
    const { entries } = await instructor.request<{ entries: readonly LogEntry[] }>(
      'GET',
      `trainer/seats/${id}/log`,
    );
    const given = entries.filter(({ actor }) => actor === 'instructor');
    return [
      name,
      given.map(({ command }) => (command.type === 'injectFault' ? command.fault : command.type)),
    ];
  });
  return Promise.all(injected);
}

/** Checks that a trainee gets their seat back after opening the debrief or leaving the class. */
async function leaveAndRejoin(desk: Page, joinUrl: string, name: string): Promise<void> {
  await button(desk, 'Got it').click();
  await button(desk, /Menu/).click();
  expect(await desk.getByRole('navigation', { name: 'Main navigation' }).count()).toBe(0);
  await desk.getByRole('menuitem', { name: 'Interim debrief' }).click();
  await desk.getByRole('link', { name: 'Continue' }).click();
  await desk.getByText('Progress synced').waitFor();
  await desk.goto(joinUrl.replace(/\d+$/, ''));
  await desk.getByLabel('PIN').fill(joinUrl.slice(-6));
  await desk.getByLabel('Your name').fill(name);
  await desk.keyboard.press('Enter');
  await desk.getByText('Progress synced').waitFor();
}

/** Moves a seat and its run to another computer. */
async function transferSeat(page: Page, first: Page, joinUrl: string): Promise<Page> {
  await button(first, 'Raise hand').click();
  await page.getByText('hand raised').waitFor();
  const replacement = await joinInBrowser(joinUrl, '=anna');
  await replacement.getByText('Waiting for the instructor').waitFor();
  await button(page, /Admit/).click();
  await replacement.getByText('Joined as =Anna').waitFor();
  await replacement
    .getByText('NO POWER')
    .or(replacement.getByText('Reception: Email is down'))
    .first()
    .waitFor();
  await first.getByText('removed or transferred to another computer').waitFor();
  return replacement;
}

/** Checks that the projector shows the first desk's cluster without its name or the cause of its outage. */
async function checkProjector(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Projector view' }).click();
  const view = page.getByRole('region', { name: 'Cluster view' });
  await view.getByText(/users affected/).waitFor({ state: 'attached' });
  expect(await page.getByRole('main').ariaSnapshot()).not.toMatch(/Anna|No power|heartbeat/);
  expect(await findScreenProblems(page, 'projector')).toEqual([]);
  await page.getByLabel('Live cluster view').selectOption({ label: 'None' });
  await view.waitFor({ state: 'detached' });
  await page.goBack();
}

/** Checks that the CSV export and the class debrief include every desk. */
async function checkClassResults(page: Page, all: number): Promise<void> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export CSV').click()]);
  const table = readFileSync(await download.path(), 'utf8');
  expect(table).toContain(`"'=Anna",`);
  expect(table.trim().split('\r\n')).toHaveLength(all + 1);
  await page.getByRole('link', { name: 'Class debrief' }).click();
  await page.getByRole('img', { name: /Outages for =Anna: \d/ }).waitFor();
  await page
    .getByRole('img', { name: /^Time axis from/ })
    .getByText('0:00:00')
    .waitFor();
  await page
    .getByRole('listitem')
    .filter({ hasText: /^=Anna.*Still at “.+” \(objectives met: 0 of \d\)/ })
    .waitFor();
  expect(await findScreenProblems(page, 'class debrief')).toEqual([]);
  await page.getByRole('checkbox', { name: 'Compare =Anna with another trainee' }).check();
  await page.getByRole('checkbox', { name: 'Compare Desk 1 with another trainee' }).check();
  await page.getByRole('article', { name: 'Desk 1' }).waitFor();
  const anna = page.getByRole('article', { name: '=Anna' });
  await button(anna, /Fault: Power loss on NODE1/).click();
  await anna.getByText(/^[1-9]\d* users affected/).waitFor();
  expect(await findScreenProblems(page, 'two runs')).toEqual([]);
}

it('a class loses no data when the server is killed or a seat moves to another computer', async () => {
  const address = `${server.url.replace('127.0.0.1', HOST)}/`;
  const page = await createClassAsInstructor(address);
  const pin = ((await page.locator('.class-pin').textContent()) ?? '').replace(/\s/g, '');
  expect(await copyJoinLink(page)).toBe(`${address}#/class/${pin}`);
  const desks: Page[] = [];
  for (const name of NAMES) {
    const desk = await joinInBrowser(`${address}#/class/${pin}`, name);
    await closeBriefing(desk);
    await desk.getByText('Progress synced').waitFor();
    desks.push(desk);
  }
  await setSpeed(desks[0] ?? expect.fail(), '10×');
  const instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  const clients: DeskClient[] = [];
  for (let client = 1; client <= CLIENTS; client++)
    clients.push(await DeskClient.join(instructor, server.url, pin, `Desk ${client}`));
  for (const client of clients) client.simulateActivity(60_000);
  const all = BROWSERS + CLIENTS;
  await page.getByText(`${all} trainees`).waitFor();

  await button(page, 'Send message').click();
  await page.getByLabel('Message', { exact: true }).fill('Look at <i>NODE1</i>');
  await page.keyboard.press('Enter');
  for (const desk of desks) await desk.getByRole('alert').getByText('Look at <i>NODE1</i>').waitFor();
  expect(await findScreenProblems(page, 'desks')).toEqual([]);

  const [found] = (await instructor.request<{ classes: readonly { id: string }[] }>('GET', 'trainer/classes'))
    .classes;
  const classId = found?.id ?? '';
  for (let kill = 1; kill <= KILLS; kill++) {
    const fault = FAULTS[kill - 1];
    if (fault !== undefined) await injectFault(page, fault);
    const say = `After ${kill}`;
    const given = instructor.sendCommand(classId, { id: `kill-${kill}`, to: 'all', at: null, say });
    for (const client of clients) client.simulateActivity(30_000);
    await server.kill();
    await desks[0]?.getByText('You are offline').waitFor();
    await server.start();
    await given;
  }

  await leaveAndRejoin(desks[1] as Page, `${address}#/class/${pin}`, NAMES[1] ?? '');
  const replacement = await transferSeat(page, desks[0] as Page, `${address}#/class/${pin}`);

  const orders = (await instructor.listCommands(classId)).length;
  expect(orders).toBe(FAULTS.length + 1 + KILLS);
  await pollUntil(
    async () => (await instructor.desks(classId)).every(({ have }) => have === orders),
    'all instructor commands',
  );
  await pollUntil(() => clients.every((client) => client.isFullyAcknowledged()), 'all logs');
  const rows = await instructor.desks(classId);
  expect(rows.map(({ doubt }) => doubt)).toEqual(rows.map(() => null));
  expect(clients.map(({ traffic }) => traffic.lost)).toEqual(clients.map(() => 0));
  const expected = rows.map(({ name }) => [
    name,
    FAULTS.filter(({ on }) => on?.some((one) => one === name) ?? true).map(({ kind }) => kind),
  ]);
  expect(await listInjectedFaults(instructor, rows)).toEqual(expected);
  expect(rows.find(({ name }) => name === '=Anna')?.row?.withoutMail).toBeGreaterThan(0);

  await checkProjector(page);
  await checkClassResults(page, all);
  expect(pageProblems(replacement)).toEqual([]);
  for (const client of clients) client.close();
});

it('an instructor watches a desk, requests control and withdraws a scheduled fault', async () => {
  const instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  const { id, pin } = await instructor.createClass();
  const desk = await joinInBrowser(`${server.url}/#/class/${pin}`, 'Cleo');
  await closeBriefing(desk);
  await desk.getByText('Progress synced').waitFor();
  const client = await DeskClient.join(instructor, server.url, pin, 'Dora');
  const page = await newPage(browser);
  await page.goto(`${server.url}/#/trainer/${id}`);
  await page.getByLabel('Password').fill(server.password);
  await page.keyboard.press('Enter');

  await page.getByRole('link', { name: 'Watch Cleo' }).click();
  await button(page, 'Request control').click();
  await page.getByText('Waiting for Cleo to respond…').waitFor();
  await button(desk, 'Deny').click();
  await page.getByText('Cleo has control.').waitFor();
  await button(page, 'Request control').click();
  await button(desk, 'Allow').click();
  await page.getByText('You have control.').waitFor();
  await page.getByRole('link', { name: 'All trainees' }).click();
  await desk.getByText('The instructor has control.').waitFor({ state: 'detached' });

  const target = { kind: 'node', node: 'NODE1' } as const;
  for (const minute of [30, 40]) {
    const planned = { id: `planned-${minute}`, to: 'all', at: minute * 60_000 } as const;
    await instructor.sendCommand(id, { ...planned, do: { type: 'injectFault', fault: 'power', target } });
  }
  await page.reload();
  await button(page, 'Lesson plan').click();
  await page
    .getByRole('row', { name: /at minute 30/ })
    .getByRole('button', { name: /^Withdraw/ })
    .click();
  await button(page, 'Withdraw').last().click();
  await page.getByRole('row', { name: /at minute 30.*withdrawn/ }).waitFor();
  expect(await findScreenProblems(page, 'lesson plan')).toEqual([]);
  await button(page, 'Close').click();
  await pollUntil(() => client.desk.getSavedState().have === 6, 'the instructor commands');
  client.simulateActivity(45 * 60_000);
  const given = client.desk.session.log().filter(({ actor }) => actor === 'instructor');
  expect(given).toMatchObject([{ at: 40 * 60_000, command: { target } }]);

  await page.getByRole('link', { name: 'Watch Cleo' }).click();
  await button(page, 'Request control').waitFor();
  const [cleo] = (await instructor.desks(id)).filter(({ name }) => name === 'Cleo');
  await instructor.request('DELETE', `trainer/seats/${cleo?.id}`);
  await page.getByRole('heading', { name: 'This seat no longer exists.' }).waitFor();
  expect(await findScreenProblems(page, 'removed seat')).toEqual([]);
  await page.reload();
  await page.getByRole('heading', { name: 'This seat no longer exists.' }).waitFor();
  await page.getByRole('link', { name: 'All trainees' }).click();
  await page.getByText('1 trainee', { exact: true }).waitFor();
  expect(pageProblems(desk)).toEqual([]);
  client.close();
});
