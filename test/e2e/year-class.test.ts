import { expect, it, onTestFinished } from 'vitest';
import { QUARTER_MS, YEAR_MS } from '#domain';
import { playYear, scriptedOperator, toYearLevelId } from '#session';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  joinClass,
  openStandaloneForm,
  readDisplayedPin,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { skipButton } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { LAW_FIRM } from '../support/years.ts';

const fixture = setUpServerAndBrowser();

it('a class plays a year, and the instructor compares the results', async () => {
  const { server, browser } = fixture;
  const page = await signInAsInstructor(browser, server);
  await openStandaloneForm(page, 'class');
  await page.getByLabel('Level').selectOption(toYearLevelId(LAW_FIRM));
  await page
    .getByRole('radio', { name: /^Reference:/ })
    .nth(1)
    .check();
  await page.getByRole('button', { name: 'Create class' }).click();
  const pin = await readDisplayedPin(page);
  expect(await page.getByRole('button', { name: /Inject fault|Lesson plan/ }).count()).toBe(0);

  const anna = await joinClass(await newPage(browser), server, pin, 'Anna');
  await anna.locator('.year-rules').waitFor();
  await anna.getByRole('button', { name: 'Switch to relaxed mode' }).click();
  await anna.getByRole('button', { name: 'Switch', exact: true }).click();
  expect(await findScreenProblems(anna, 'review in a class')).toEqual([]);
  await anna.getByRole('button', { name: 'Start quarter 1' }).click();
  await skipButton(anna).waitFor();
  await page.getByRole('row', { name: /Anna.*Quarter 1 of 4.*Relaxed mode/ }).waitFor();

  const api = new InstructorClient(server.url);
  const operate = async (name: string, untilMs: number) => {
    const { token } = await api.request<{ token: string }>('POST', 'join', { pin, name });
    const client = await DeskClient.open(server.url, token);
    onTestFinished(() => client.close());
    playYear(client.desk.session, scriptedOperator, untilMs);
    client.play({ entries: [], endMs: 0 });
    return token;
  };
  await operate('Ben', 1.5 * QUARTER_MS);
  const token = await operate('Cleo', YEAR_MS);
  await page.getByRole('row', { name: /Ben.*Quarter 2 of 4/ }).waitFor();
  await page.getByRole('row', { name: /Cleo finished/ }).waitFor();
  await tabAndPress(page.getByRole('link', { name: 'Projector view' }));
  await expect.poll(() => page.locator('.class-year').count()).toBe(3);
  expect(await page.getByRole('main').innerHTML()).not.toMatch(/Anna|Ben|Cleo/);
  await page.goBack();
  await page.getByRole('link', { name: 'Class debrief' }).click();
  await page.getByLabel('Sort by result').check();
  await expect
    .poll(() => page.locator('.class-year > div > strong').allTextContents())
    .toEqual(['Cleo', 'Ben', 'Anna']);
  expect(await findScreenProblems(page, 'years in the class debrief')).toEqual([]);
  await tabAndPress(page.getByRole('link', { name: 'View year Ben' }));
  await page.getByRole('heading', { name: 'Year not finished' }).waitFor();

  const cleo = await newPage(browser);
  await cleo.goto(`${server.url}/#/class/${pin}?seat=${token}`);
  await cleo.getByRole('heading', { name: /^Target / }).waitFor();
  expect(await cleo.getByRole('button', { name: /^Retry from/ }).count()).toBe(0);
  await cleo.getByRole('button', { name: 'Start next attempt' }).click();
  await cleo.getByRole('button', { name: 'Start quarter 1' }).waitFor();
  expect([page, anna, cleo].flatMap(pageProblems)).toEqual([]);
});
