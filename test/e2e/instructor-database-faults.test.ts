import { expect, it } from 'vitest';
import sandboxTexts from '../../src/i18n/locales/en/sandbox.json' with { type: 'json' };
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import {
  closeBriefing,
  joinClass,
  openStandaloneForm,
  readDisplayedPin,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();

it('lets the instructor choose a store for a fault, and repair a full log drive', async () => {
  const { browser, server } = fixture;
  const instructor = await signInAsInstructor(browser, server);
  await openStandaloneForm(instructor, 'class');
  await instructor.getByLabel('Level').selectOption('42-set-up-backups');
  await instructor.getByRole('button', { name: 'Create class' }).click();
  const pin = await readDisplayedPin(instructor);
  const trainee = await joinClass(await newPage(browser), server, pin, 'Ada');
  await closeBriefing(trainee);
  await showClusterView(trainee);
  const dialog = instructor.getByRole('dialog');
  const choose = async (label: string) => {
    await instructor.getByRole('button', { name: 'Inject fault' }).click();
    await dialog.getByLabel('Fault type').selectOption({ label });
  };
  const submit = async (name: string, wallText: RegExp) => {
    await tabAndPress(dialog.getByRole('button', { name, exact: true }));
    await dialog.waitFor({ state: 'detached' });
    await trainee
      .locator('.cluster-display > p')
      .filter({ hasText: wallText })
      .waitFor({ state: 'attached' });
  };

  await choose('Full log drive');
  await submit('Inject', /Dismounted: log drive full/);
  await choose('Full log drive');
  expect(await findScreenProblems(instructor, 'repair-fault')).toEqual([]);
  await submit('Repair', /users connected.*The disk has enough space/);

  await choose('Part failure');
  await dialog.getByLabel('Target').selectOption('Cache battery of ARRAY1');
  expect(await dialog.locator('optgroup[label="ARRAY1"] option:checked').count()).toBe(1);
  await instructor.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });

  await choose('Damaged database');
  expect(await dialog.locator('optgroup[label="Groups"] option:checked').textContent()).toBe(
    'Damaged database',
  );
  expect(await dialog.locator('select + p').textContent()).toBe(sandboxTexts.effect.storeDamaged);
  expect(await dialog.getByRole('button', { name: 'Repair' }).count()).toBe(0);
  await dialog.getByLabel('Target').selectOption('EVS1 · First Storage Group · Public Folder Store (EVS1)');
  await submit('Inject', /users connected.*Public Folder Store \(EVS1\)\. Dismounted: database damaged/);
  expect([...pageProblems(instructor), ...pageProblems(trainee)]).toEqual([]);
});
