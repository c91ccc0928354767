import { expect, inject, it } from 'vitest';
import contrasts from '../../src/app/study/questions/review/contrasts.json' with { type: 'json' };
import { allFacts } from '../../src/courseware/facts/fact-catalog.ts';
import { formatShortCitation } from '../../src/courseware/facts/public-sources.ts';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

it('the review shows the source and handbook page, and plays both answers by keyboard', async () => {
  const playbacks: Readonly<Record<string, object>> = contrasts;
  const { id, options, text, reference } =
    readQuestionBank().items.find(
      (item) =>
        item.kind === 'single' &&
        item.objective === '70-284.run-clusters' &&
        item.reference?.handbook &&
        item.id in playbacks,
    ) ?? expect.fail();
  const [wrong = ''] = Object.keys(playbacks[id] ?? {});
  const right = options.find(({ isRight }) => isRight)?.id ?? '';
  const page = await newPage(await workerBrowser(), { reducedMotion: false });
  await page.goto(`${inject('baseUrl')}#/practice/question/${id}/1/${wrong}`);
  const [source = ''] = allFacts[reference?.facts[0] ?? '']?.sources ?? [];
  await page.getByText(formatShortCitation(source), { exact: true }).first().waitFor();
  await page.getByText('Supporting facts and all sources').press('Enter');
  expect(await findScreenProblems(page, 'answer references')).toEqual([]);
  const title = (await page.locator('.answer-page').textContent()) ?? '';
  await page.locator('.answer-page').press('Enter');
  await page.getByRole('dialog').getByRole('heading', { name: title, exact: true }).first().waitFor();
  await page.keyboard.press('Escape');

  const watch = page.getByRole('button', { name: 'Watch it happen' });
  await watch.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Watch it happen' });
  const chosen = dialog.getByRole('radio', { name: `Selected answer: ${text['en']?.options[wrong]}` });
  await dialog.locator('.cluster-display canvas').waitFor();
  expect(await chosen.isChecked()).toBe(true);
  await dialog.getByRole('slider').press('End');
  await dialog.getByText('This answer fails in the simulation.').waitFor();
  await dialog.getByText(text['en']?.why[wrong] ?? '').waitFor();
  expect((await dialog.locator('.cluster-display').boundingBox())?.height).toBeGreaterThan(400);
  expect(await findScreenProblems(page, 'answer playback')).toEqual([]);
  await chosen.press('ArrowDown');
  await dialog
    .getByRole('radio', { name: `Correct answer: ${text['en']?.options[right]}`, checked: true })
    .waitFor();
  await dialog.getByRole('slider').press('End');
  await dialog.getByText('The simulation confirms this answer.').waitFor();
  await dialog.getByRole('slider').press('Home');
  await dialog.getByText('This is the cluster at the time of your decision.').waitFor();
  await dialog.getByRole('slider').press('End');
  await dialog.getByRole('button', { name: 'Play again' }).press('Enter');
  await expect.poll(() => dialog.getByRole('slider').inputValue(), { timeout: 10_000 }).toMatch(/^[1-3]$/);
  await page.keyboard.press('Escape');
  await expect
    .poll(() => watch.evaluate((button) => button.matches(':focus')), { timeout: 10_000 })
    .toBe(true);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
