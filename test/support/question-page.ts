import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { ExamQuestion } from '#exam';

const withoutSpaces = (text = '') => text.replace(/\s/g, '');

/** Identifies the question on a page by its English text. */
export async function findDisplayedQuestion(
  page: Page,
  items: readonly ExamQuestion[],
): Promise<ExamQuestion> {
  const stem = (await page.locator('.question-stem').textContent()) ?? '';
  const found = items.find(({ text }) => withoutSpaces(text['en']?.question) === withoutSpaces(stem));
  return found ?? expect.fail(`Unknown question: ${stem}`);
}

/** Enters the correct answer by keyboard. The page must be in English and show the original option IDs. */
export async function enterCorrectAnswer(page: Page, { kind, options, text }: ExamQuestion): Promise<void> {
  for (const { id, isRight } of options) {
    const name = text['en']?.options[id] ?? id;
    if (kind === 'match') {
      const list = page.locator('.question-pair').filter({ has: page.getByText(name, { exact: true }) });
      const partner = await list.locator(`option[value="${id}"]`).textContent();
      await list.getByRole('combobox').press(partner?.charAt(0) ?? '');
    } else if (kind === 'hotArea') {
      if (isRight) await page.getByRole('button', { name, exact: true }).press('Enter');
    } else if (isRight || kind === 'sequence') await page.locator(`input[value="${id}"]`).press('Space');
  }
}
