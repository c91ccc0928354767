import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import type { ExamEvidence } from '#exam';
import { hashOf } from '#kernel';
import { runSimCli } from '../../src/cli/run.ts';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { menuButton, setSpeed } from '../support/play/controls.ts';
import { enterCorrectAnswer, findDisplayedQuestion } from '../support/question-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const { items } = readQuestionBank();

/** Selects the correct answer to the current question. */
async function answerCorrectly(page: Page): Promise<void> {
  await enterCorrectAnswer(page, await findDisplayedQuestion(page, items));
}

async function endExam(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'End exam' }).press('Enter');
  const confirmation = page.getByRole('dialog', { name: 'End the exam?' });
  await confirmation.getByRole('button', { name: 'End exam' }).press('Enter');
}

it('passing an exam by keyboard earns a certificate', async () => {
  const page = await sharedGamePage('#/exams');
  await page.getByRole('link', { name: 'Open: Cluster fundamentals' }).press('Enter');
  await page.getByRole('button', { name: 'Start exam' }).press('Enter');
  for (let task = 1; task <= 16; task++) {
    await page.getByText(`Task ${task} of 16`).waitFor();
    // Leave one question unanswered.
    if (task !== 2) await answerCorrectly(page);
    if (task === 3) {
      await page.getByRole('checkbox', { name: 'Mark for review' }).press('Space');
      expect(await findScreenProblems(page, 'exam')).toEqual([]);
    }
    if (task < 16) await page.getByRole('button', { name: 'Next' }).press('Enter');
  }
  await page.getByRole('button', { name: 'Task 3, complete, marked for review' }).waitFor();
  await page.getByRole('button', { name: 'End exam' }).press('Enter');
  await page.getByText('Task 2 is incomplete. You cannot change').waitFor();
  await page.keyboard.press('Escape');
  await endExam(page);
  await page.getByRole('heading', { name: 'Passed', exact: true }).waitFor();
  // 15 out of 16 is 0.9375, and the passing threshold is 0.65.
  await page.getByText('946 out of 1000 points').waitFor();
  expect(await page.getByText('Not answered').count()).toBe(1);
  await page.getByRole('checkbox', { name: 'Show only tasks where you lost points (1)' }).press('Space');
  expect(await page.getByText(/^Task \d+$/).allTextContents()).toEqual(['Task 2']);
  const keys = page.locator('.exam-review [data-state]');
  expect(await keys.count()).toBe(0);
  await page.getByRole('button', { name: 'Show answer' }).press('Enter');
  await keys.first().waitFor();
  await page.getByRole('link', { name: 'Practice certificate' }).press('Enter');
  await page.getByLabel('Name on certificate').fill('Ada Lovelace');
  await page.reload();
  await page.locator('.certificate').getByText('Ada Lovelace').waitFor();
  expect(await findScreenProblems(page, 'certificate')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

const readClock = async (page: Page): Promise<number> =>
  Date.parse(`2003-01-01T${await page.locator('.top-clock dd').textContent()}Z`);

it('an exam resumes after a tab crash during a lab, and tampering with its evidence file is detected', async () => {
  const killed = await newPage(await workerBrowser());
  await killed.goto(`${inject('baseUrl')}#/practice/availability`);
  await killed.getByRole('button', { name: 'Start exam' }).click();
  await killed.getByText(/^Task 1 of \d+$/).waitFor();
  await answerCorrectly(killed);
  await killed
    .getByRole('button', { name: /^Task \d+, lab/ })
    .first()
    .click();
  await killed.getByRole('button', { name: 'Start lab' }).click();
  // The lab briefing opens automatically.
  await killed.getByText('The exam timer keeps running').waitFor();
  await killed.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const began = await readClock(killed);
  // The lab is drawn at random. In some labs, an early failure resets the speed.
  const speedUp = () => setSpeed(killed, '60×');
  // Four simulated minutes take four seconds, which is long enough for an autosave.
  await expect
    .poll(() => speedUp().then(() => readClock(killed)), { timeout: 120_000 })
    .toBeGreaterThan(began + 4 * 60_000);
  const crashed = killed.waitForEvent('crash');
  killed.goto('chrome://crash').catch(() => {});
  await crashed;

  const page = await killed.context().newPage();
  await page.goto(`${inject('baseUrl')}#/practice/availability`);
  await page.getByRole('button', { name: 'Task 1, complete' }).waitFor();
  await page.getByRole('button', { name: 'Resume lab' }).click();
  expect(await readClock(page)).toBeGreaterThan(began);
  await menuButton(page, 'help').click();
  await page.getByRole('menuitem', { name: 'Shortcuts and metrics' }).waitFor();
  expect(await page.getByRole('menuitem', { name: 'Handbook' }).count()).toBe(0);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Finish lab' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Finish lab' }).click();
  await page.getByText('You have finished this lab.').waitFor();
  await endExam(page);
  await page.getByRole('heading', { name: 'Failed', exact: true }).waitFor();
  expect(await findScreenProblems(page, 'exam result')).toEqual([]);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save evidence file' }).click();
  expect((await saving).suggestedFilename()).toMatch(/-[\d.]+\+[\da-f]{8}\.json$/);
  const text = readFileSync(await (await saving).path(), 'utf8');
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByRole('heading', { name: 'Level not completed' }).waitFor();
  // The card has its row of buttons only if it shows a finding.
  await page.locator('.lead-card .app-row').waitFor({ state: 'attached' });
  await page.context().close();
  await checkEvidence(text);
});

/** Runs the `evidence` command and returns its exit code followed by its output. */
async function runEvidenceCommand(text: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'evidence-'));
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
  writeFileSync(join(folder, 'exam.json'), text);
  const code = await runSimCli(['evidence', join(folder, 'exam.json')], output);
  rmSync(folder, { recursive: true });
  return `${code} ${lines.join('\n')}`;
}

/** Modifies an evidence file and recomputes its checksum, as a forger would. */
function forged(text: string, change: (evidence: ExamEvidence) => void): string {
  const { checksum: _, signature, ...whole } = JSON.parse(text) as ExamEvidence;
  change(whole as ExamEvidence);
  return JSON.stringify({ ...whole, checksum: hashOf(whole), signature });
}

async function checkEvidence(text: string): Promise<void> {
  expect(await runEvidenceCommand(text)).toMatch(/^0 [\s\S]*Verification succeeded/);
  expect(await runEvidenceCommand(text.replace('"begunAt": 1', '"begunAt": 2'))).toMatch(/^2 .*damaged/);
  const forgeries: readonly (readonly [(evidence: ExamEvidence) => void, string])[] = [
    [
      ({ result }) => Object.assign(result, { points: 900, isPassed: true }),
      'Result: The recalculated score',
    ],
    [
      ({ sitting }) => sitting.tasks.reverse(),
      'This task does not match the task that was selected for the exam',
    ],
    [({ sitting }) => Object.assign(sitting.tasks[0] ?? {}, { at: 151 * 60_000 }), 'after the exam ended'],
    [
      ({ items: keys }) => Object.assign(keys, { [Object.keys(keys)[0] ?? '']: '0'.repeat(16) }),
      'The answer key is different',
    ],
    [({ rooms }) => Object.assign(Object.values(rooms)[0] ?? {}, { log: [], at: 0 }), 'cannot be replayed'],
  ];
  for (const [change, message] of forgeries) {
    const verdict = await runEvidenceCommand(forged(text, change));
    expect([verdict.slice(0, 2), verdict.includes(message), verdict]).toEqual(['1 ', true, verdict]);
  }
}
