import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import UPNG from 'upng-js';
import { build } from 'vite';
import { listMistakenStates } from '#authoring';
import { minutes, seconds } from '#kernel';
import { followHelp, playYear, type Session, scriptedOperator } from '#session';
import { getBuiltInLevel } from '../../test/levels/support.ts';
import { launchForScreenshots, newPage } from '../../test/support/browser.ts';
import { CourseClient, CourseTrainee } from '../../test/support/class/course.ts';
import { DeskClient } from '../../test/support/class/desk-client.ts';
import { InstructorClient } from '../../test/support/class/instructor-client.ts';
import { closeBriefing, findInMenu, joinClass, signInAsInstructor } from '../../test/support/class/pages.ts';
import { ServerProcess } from '../../test/support/class/server-process.ts';
import { solutionOf } from '../../test/support/class/solution.ts';
import { findFreePort } from '../../test/support/free-port.ts';
import { startVariant } from '../../test/support/level-variants.ts';
import { DesktopDriver } from '../../test/support/screens/desktop-driver.ts';
import { importRun, importText, openGamePage } from '../../test/support/screens/game-page.ts';
import { sessionNearEvent } from '../../test/support/screens/session-fixtures.ts';
import { getPreviewUrl, servePreview } from '../../test/support/serve-built-app.ts';
import { startYear } from '../../test/support/years.ts';

const FOLDER = 'docs/pictures';
/** A palette makes the files several times smaller. */
const COLORS = 256;
/** The time that the racks and the coach need to appear. */
const SETTLE_MS = 2500;
/** At this point in the outage, the group is coming online on the other node. */
const TIME_AFTER_FAULT_MS = seconds(40);
/** The share of the canvas to the left of the office. */
const RACKS_SHARE = 0.865;

async function savePicture(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(SETTLE_MS);
  const image = UPNG.decode(new Uint8Array(await page.screenshot()).buffer);
  const file = UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLORS);
  writeFileSync(`${FOLDER}/${name}.png`, new Uint8Array(file));
}

/** Captures the racks alone as the title page's picture. The next build includes it. */
async function saveTitlePicture(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1600, height: 1250 });
  await importRun(page, startVariant('07-three-and-one'));
  await page.waitForTimeout(SETTLE_MS);
  const canvas = page.locator('.room-canvas canvas');
  await canvas.evaluate((element: HTMLElement) => {
    element.ownerDocument.body.style.visibility = 'hidden';
    element.style.visibility = 'visible';
  });
  const box = await canvas.boundingBox();
  if (box === null) throw new Error('The racks are not visible');
  const devTools = await page.context().newCDPSession(page);
  const clip = { ...box, width: box.width * RACKS_SHARE, scale: 1 };
  const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 75, clip });
  writeFileSync('src/app/home/title/rack-room.webp', Buffer.from(data, 'base64'));
  await page.context().close();
}

/** Puts both power supplies of a node on one power strip, and completes the lab after the outage. */
function playSharedPowerStrip(): Session {
  const states = listMistakenStates(getBuiltInLevel('02-two-of-everything'), 1);
  const state = states.find(({ name }) => name === 'same-power-strip');
  if (state === undefined) throw new Error('Level 02 lacks the faulty run for the debrief');
  return followHelp(state.create()).session;
}

/** Each scene starts at its route with an empty profile, and leads to the screen to capture. */
const scenes: Readonly<Record<string, readonly [route: string, act?: (page: Page) => Promise<void>]>> = {
  'course-map': ['#/course'],
  introduction: [
    '#/learn/why-clusters/introduction/1',
    async (page) => {
      await page.getByRole('radio', { name: 'stays on NODE2' }).check();
      await page.getByRole('button', { name: 'Show what happens' }).click();
      await page.locator('.learn-outcome[data-outcome=correct]').waitFor();
    },
  ],
  'first-level': ['#/play/00-first-five-minutes?seed=1', (page) => page.locator('.coach-bubble').waitFor()],
  coach: [
    '#/play/52-prepare-the-nodes?seed=1',
    async (page) => {
      const values = page.locator('.coach-values');
      while (!(await values.isVisible())) {
        const mark = await page.locator('.coach-mark').first().boundingBox();
        if (mark !== null) await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
        await page.waitForTimeout(seconds(1));
      }
    },
  ],
  glossary: ['#/brief/51-cable-the-cluster', (page) => page.locator('.glossary-term').first().click()],
  room: [
    '#/',
    async (page) => {
      await importRun(page, sessionNearEvent('fault.struck', TIME_AFTER_FAULT_MS));
      await savePicture(page, 'rack-room');
      const desk = new DesktopDriver(page);
      await desk.openScreen('NODE2');
      await desk.start('Administrative Tools', 'Cluster Administrator');
      await desk.press('OK');
      await page.getByRole('treegrid').getByText('EVS1', { exact: true }).click();
    },
  ],
  case: [
    '#/',
    async (page) => {
      const session = startVariant('31-half-the-house');
      session.advanceTo(minutes(3));
      await importRun(page, session);
      const desk = new DesktopDriver(page);
      await desk.openScreen('NODE2');
      await desk.start('Administrative Tools', 'Event Viewer');
    },
  ],
  debrief: [
    '#/',
    async (page) => {
      await importRun(page, playSharedPowerStrip());
      await page.reload();
      await page.locator('.place-figure canvas').waitFor();
    },
  ],
  'describe-cluster': [
    '#/sandbox/describe/file-servers',
    (page) => page.getByLabel('Cluster name').fill('LONFILES'),
  ],
  sandbox: ['#/sandbox/n-plus-one', (page) => page.getByRole('button', { name: /^Node NODE1/ }).click()],
  practice: ['#/practice'],
  title: ['#/'],
  powershell: [
    '#/play/74-patch-script?seed=1',
    async (page) => {
      await new DesktopDriver(page).openScreen('MGMT1');
      await page.getByLabel(/^Command line on MGMT1/).fill('notepad C:\\Scripts\\Update-Nodes.ps1');
      await page.keyboard.press('Enter');
    },
  ],
  'failover-cluster-manager': [
    '#/play/70-patch-with-a-drain?seed=1',
    async (page) => {
      await new DesktopDriver(page).openScreen('PC-ADMIN');
      await page.getByRole('treegrid').getByText('Nodes', { exact: true }).click();
      await page.getByRole('rowheader', { name: 'NODE1' }).click();
      await page.locator('.c-action-pane').getByRole('button', { name: 'Pause' }).click();
      await page.getByRole('menuitem', { name: 'Drain Roles', exact: true }).click();
    },
  ],
  'on-your-own': [
    '#/play/46-roll-out-service-pack?seed=1&own',
    (page) => page.getByRole('region', { name: 'Request' }).waitFor(),
  ],
  year: [
    '#/',
    async (page) => {
      await importText(page, JSON.stringify(playYear(startYear(4), scriptedOperator).save()));
      await page.getByRole('heading', { name: 'Target met' }).waitFor();
    },
  ],
};

/** The trainees of the class in the picture, and the share of the solution that each has played. */
const TRAINEES = { Anna: 1, Ben: 1, Chris: 0.8, Dana: 0.8, Emil: 0.5, Farah: 0.5, Greta: 0.3, Hugo: 1 };

/** Captures the instructor's page of a course whose first lab is finished and whose second is running. */
async function saveTeachPicture(browser: Browser, server: ServerProcess, api: InstructorClient) {
  const labs = ['51-cable-the-cluster', '52-prepare-the-nodes', '53-create-the-cluster'];
  const course = await CourseClient.create(api, labs);
  const trainees: [CourseTrainee, number][] = [];
  for (const [name, share] of Object.entries(TRAINEES))
    trainees.push([await CourseTrainee.join(server.url, course.record.pin, name), share]);
  await course.setState(0, 'current');
  for (const [trainee] of trainees) await trainee.play(course.activities[0], 1, true);
  await course.setState(0, 'closed');
  await course.setState(1, 'current');
  const desks: DeskClient[] = [];
  for (const [trainee, share] of trainees) {
    const { token } = await trainee.enter(course.activities[1]);
    const desk = await DeskClient.open(server.url, token, { orders: [], have: 0, restarts: 0 });
    const { entries, endMs } = solutionOf(desk.desk.session.level, desk.desk.session.seed);
    const played = entries.slice(0, Math.round(entries.length * share));
    desk.play({ entries: played, endMs: share === 1 ? endMs : (played.at(-1)?.at ?? 0) });
    desks.push(desk);
  }
  const page = await signInAsInstructor(browser, server);
  await page.goto(`${server.url}/#/trainer/${course.record.id}/teach`);
  await savePicture(page, 'teach');
  for (const desk of desks) desk.close();
}

/** Captures the instructor's page of a course, and the incident lead's screen in a team lab. */
async function saveClassPictures(browser: Browser): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-pictures-'));
  const server = new ServerProcess(await findFreePort(), ['--data', folder]);
  try {
    await server.start();
    const api = new InstructorClient(server.url);
    await api.signIn(server.password);
    await saveTeachPicture(browser, server, api);
    const labs = ['63-dead-storage-path', '52-prepare-the-nodes', '53-create-the-cluster'];
    const { id, pin } = (await CourseClient.create(api, labs)).record;
    const team: Page[] = [];
    for (const name of ['Chris', 'Ben', 'Anna']) {
      const page = await joinClass(await newPage(browser, { reducedMotion: true }), server, pin, name);
      await page.locator('.course-code').waitFor();
      team.unshift(page);
    }
    const instructor = await signInAsInstructor(browser, server);
    await instructor.goto(`${server.url}/#/trainer/${id}/teach`);
    await (await findInMenu(instructor, 'Lab 1', 'Start in teams')).click();
    await instructor.getByRole('button', { name: 'Start in teams' }).click();
    for (const page of team) await closeBriefing(page);
    await savePicture(team[0] ?? instructor, 'team');
  } finally {
    await server.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Takes the manual's screenshots from a fresh build. Usage: `npx tsx scripts/pictures/make-pictures.ts [name …]`.
 * The names are those of the scenes, `title-picture` and `class`.
 */
async function main(): Promise<void> {
  await build({ logLevel: 'warn' });
  const server = await servePreview();
  const browser = await launchForScreenshots();
  const isWanted = (name: string) => process.argv.length === 2 || process.argv.includes(name);
  try {
    if (isWanted('title-picture')) await saveTitlePicture(await openGamePage(browser, getPreviewUrl(server)));
    for (const [name, [route, act]] of Object.entries(scenes)) {
      if (!isWanted(name)) continue;
      const page = await openGamePage(browser, getPreviewUrl(server), route);
      await act?.(page);
      await savePicture(page, name);
      await page.context().close();
    }
    if (isWanted('class')) await saveClassPictures(browser);
  } finally {
    await browser.close();
    await server.close();
  }
}

await main();
