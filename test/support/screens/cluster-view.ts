import type { Page } from 'playwright-core';

/** Opens the play screen's cluster view unless it is already open. */
export async function showClusterView(page: Page): Promise<void> {
  const toggle = page.getByRole('button', { name: 'Cluster view', exact: true });
  if ((await toggle.getAttribute('aria-pressed')) === 'false') await toggle.click();
  await page.locator('.cluster-display canvas').waitFor();
}
