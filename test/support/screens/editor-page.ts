import type { Page } from 'playwright-core';

/** Opens the level editor from the course map, with a blank level or a copy of `template`. */
export async function openEditor(page: Page, template = ''): Promise<void> {
  await page.getByRole('button', { name: 'Create level' }).click();
  await page.getByRole('combobox', { name: 'Start from' }).selectOption(template);
  await page.getByRole('button', { name: 'Open editor' }).click();
  await page.getByRole('heading', { name: /^Level editor/ }).waitFor();
}
