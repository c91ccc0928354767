import type { Locator } from 'playwright-core';
import type { UiDriver } from './ui-driver.ts';

/**
 * Opens a server's Command Prompt, runs each command, waits for its expected output and closes the window.
 */
export async function runAtPrompt(
  { page }: UiDriver,
  node: string,
  lines: readonly (readonly [line: string, prints: string | RegExp])[],
): Promise<void> {
  await page
    .getByRole('button', { name: 'Command Prompt', exact: true })
    .filter({ visible: true })
    .first()
    .press('Enter');
  const prompt: Locator = page.getByLabel(new RegExp(`^Command line on ${node}`)).filter({ visible: true });
  const output = page.getByRole('log', { name: 'Command output' }).filter({ visible: true });
  for (const [line, expectedOutput] of lines) {
    await prompt.fill(line);
    await prompt.press('Enter');
    await output.getByText(expectedOutput).last().waitFor();
  }
  await prompt.fill('exit');
  await prompt.press('Enter');
  await prompt.waitFor({ state: 'detached' });
}
