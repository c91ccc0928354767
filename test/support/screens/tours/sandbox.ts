import { pageTour, type ScreenTour } from './tour.ts';

/** A tour of the sandbox's design list, fault panel and Rewind dialog. */
export const sandboxTour: ScreenTour = pageTour(
  'Sandbox',
  async (page, check) => {
    await page.getByRole('link', { name: 'Start: Eight nodes' }).click();
    await page.getByLabel('Fault', { exact: true }).selectOption({ index: 1 });
    await page.getByRole('button', { name: 'Inject fault' }).click();
    await check('sandbox, active faults');
    await page.getByRole('button', { name: 'Choose a time…' }).click();
    await check('sandbox, rewind');
    await page.keyboard.press('Escape');
    await page.getByRole('link', { name: 'Change template' }).click();
    await page.getByRole('link', { name: 'Continue: Eight nodes' }).waitFor();
    await check('sandbox, designs');
  },
  '#/sandbox',
);
