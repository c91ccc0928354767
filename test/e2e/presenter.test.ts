import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { joinClass, readDisplayedPin, signInAsInstructor, tabAndPress } from '../support/class/pages.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();

const QUIZ = {
  quiz: 'Storage',
  topics: [],
  questionIds: ['284-extra-tape-for-auditors', '284-successful-restore-changes-nothing'],
  questions: 2,
  minutes: 10,
};

/** Reviews the quiz that follows the lab, and then returns to the lab's prediction through the activity list. */
async function reviewQuizAndReturn(page: Page, course: CourseClient, benedikt: CourseTrainee): Promise<void> {
  const advanceTo = async (text: string) => {
    await page.keyboard.press('PageDown');
    await page.getByText(text).waitFor();
  };
  await course.setState(1, 'current');
  const candidate = new Candidate(fixture.server.url, 'Benedikt').setToken(
    (await benedikt.enter(course.activities[1])).token,
  );
  await candidate.begin();
  await page.getByText('close the activity on the Teach page').waitFor();
  await course.setState(1, 'closed');
  await page.getByText('Its review starts on the next slide').waitFor();
  await advanceTo('Quiz review: 1 of 2');
  expect(await page.locator('[data-highlighted="true"]').count()).toBe(0);
  await advanceTo('Answered correctly: 0 of 1');
  expect(await findScreenProblems(page, 'quiz review')).toEqual([]);

  await page.getByLabel('Activity').selectOption({ index: 0 });
  await page.getByText('Slide 1 of').waitFor();
  await advanceTo('Voting has closed. Votes: 1 of 3');
}

/** Opens a finding's example and its slide from the Teach page. */
async function openExampleAndSlide(teach: Page): Promise<void> {
  const review = teach.getByRole('region', { name: 'What to teach again' });
  await review.getByText('1 of 2 trainees').waitFor();
  await review.getByText(/^NODE2 .*\(Cleo\)$/).waitFor();
  expect(await findScreenProblems(teach, 'what to teach again')).toEqual([]);
  await tabAndPress(review.getByRole('button', { name: 'Show example' }));
  await teach.locator('dialog .place-figure').waitFor({ state: 'attached' });
  expect(await findScreenProblems(teach, 'example of a finding', 'dialog')).toEqual([]);
  await teach.keyboard.press('Escape');
  const slide = review.getByRole('link', { name: /^Slide: / }).first();
  const title = String(await slide.textContent()).replace('Slide: ', '');
  await tabAndPress(slide);
  await teach.waitForURL(/#\/learn\/.+present/);
  await teach.getByRole('heading', { name: title }).waitFor();
}

it('the presenter leads from the join code through a vote and a lab to the debrief', async () => {
  const { server, browser } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [
    { lab: '00-first-five-minutes', introduction: 'quorum' },
    QUIZ,
  ]);
  const teach = await signInAsInstructor(browser, server);
  await teach.goto(`${server.url}/#/trainer/${course.record.id}/teach`);
  const [page] = await Promise.all([
    teach.waitForEvent('popup'),
    teach.getByRole('button', { name: 'Open presenter' }).click(),
  ]);
  const pressUntil = async (key: string, text: string) => {
    await page.keyboard.press(key);
    await page.getByText(text).waitFor();
  };
  const pin = await readDisplayedPin(page);
  const anna = await joinClass(await newPage(browser), server, pin, 'Anna');
  await pressUntil('PageDown', 'Vote on your device');
  await tabAndPress(anna.getByRole('radio', { name: /^A\./ }), 'ArrowDown');
  await anna.getByText('Your vote was counted').waitFor();
  expect(await findScreenProblems(anna, 'ballot', 'dialog')).toEqual([]);
  const counts = page.locator('.presenter-bars strong');
  expect(await counts.count()).toBe(0);
  await pressUntil('Space', 'Voting has closed. Votes: 1 of 1');
  expect((await counts.allTextContents()).slice(0, 3)).toEqual(['0', '1', '0']);
  await pressUntil('PageUp', 'Slide 1 of');
  await pressUntil('PageDown', 'Voting has closed');
  await page.getByRole('button', { name: 'Reopen voting' }).click();
  await page.getByText('Vote on your device').waitFor();
  await pressUntil('PageDown', 'Voting has closed');
  await pressUntil('ArrowRight', 'Slide 4 of');
  await page.reload();
  await page.getByText('The answer is').waitFor();
  await page.locator('.playback-controls').waitFor();
  expect(await findScreenProblems(page, 'presenter')).toEqual([]);
  await page.setViewportSize({ width: 1366, height: 768 });
  const isScrolling = (boxes: readonly Element[]) => boxes.some((box) => box.scrollHeight > box.clientHeight);
  await expect
    .poll(() => page.locator('html, .presenter-box').evaluateAll(isScrolling), { timeout: 30_000 })
    .toBe(false);
  await anna.getByRole('dialog').waitFor({ state: 'detached' });
  expect(pageProblems(anna)).toEqual([]);
  await anna.context().close();

  await course.setState(0, 'current');
  const benedikt = await CourseTrainee.join(server.url, pin, 'Benedikt');
  await benedikt.play(course.activities[0], 1, true);
  await page.locator('li', { hasText: /^Finished1$/ }).waitFor();
  await pressUntil('PageDown', 'To show the class debrief, close the lab');
  const cleo = await CourseTrainee.join(server.url, pin, 'Cleo');
  await cleo.play(course.activities[0], 1, false, [{ type: 'pressPowerButton', device: 'NODE2' }]);
  await course.setState(0, 'closed');
  await page.getByText('The class debrief starts on the next slide').waitFor();
  await pressUntil('PageDown', 'Where trainees got stuck');
  await page.getByText('1 of 2 trainees').waitFor();
  await page.locator('.place-figure').waitFor({ state: 'attached' });
  expect(await page.locator('.presenter').innerHTML()).not.toContain('Cleo');
  expect(await findScreenProblems(page, 'presented finding')).toEqual([]);
  await pressUntil('PageDown', 'Run A · Completed');
  expect(await page.locator('.presenter').innerHTML()).not.toMatch(/Anna|Benedikt|Cleo|Gold/);
  await pressUntil('PageUp', 'Where trainees got stuck');

  await openExampleAndSlide(teach);
  await reviewQuizAndReturn(page, course, benedikt);
});
