import { sessionBeforeCommand, sessionBeforeEvsRemoval } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const noNetwork = desktopTour(
  'No network connection',
  () => sessionBeforeCommand(({ type }) => type === 'configureConnection'),
  'NODE1',
  async (driver, check) => {
    await driver.start('Administrative Tools', 'Active Directory Users and Computers');
    await driver.page.getByText('A domain controller for corp.example could not be contacted').waitFor();
    await check('users and computers, unreachable');
    await driver.press('Close Active Directory Users and Computers');
    await driver.start('Exchange CD', 'Setup');
    await driver.page.getByRole('heading', { name: /Welcome to the Exchange/ }).waitFor();
    await driver.next('License Agreement');
    await driver.page.getByText('I agree').click();
    await driver.next('Component Selection');
    await driver.next('Prerequisites');
    await check('setup checks, failed');
  },
);

const components = desktopTour(
  'Windows Components',
  () => sessionBeforeCommand(({ type }) => type === 'installWindowsComponents'),
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Exchange CD', 'Setup');
    await driver.next('License Agreement');
    await page.getByText('I agree').click();
    await driver.next('Component Selection');
    await driver.next('Prerequisites');
    await page.getByText('SMTP Service, NNTP Service').first().waitFor();
    await check('setup checks, components missing');
    await driver.press('Close Exchange Server 2003 Setup');
    await driver.start('Control Panel', 'Add or Remove Programs');
    const nntp = page.getByRole('checkbox', { name: 'NNTP Service' });
    await nntp.waitFor();
    await check('windows components');
    await nntp.focus();
    await page.keyboard.press('Space');
    await page.getByRole('checkbox', { name: 'SMTP Service' }).focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Configuring Components' }).waitFor();
    await check('windows components, in progress');
    await driver.fastForward();
    await page.getByRole('heading', { name: /Completing/ }).waitFor();
    await check('windows components, completing');
    await driver.press('Finish');
    await driver.start('Control Panel', 'Add or Remove Programs');
    await page.getByText('All listed components are already installed').waitFor();
    await check('windows components, all installed');
  },
);

const forestPrep = desktopTour(
  'ForestPrep',
  () => sessionBeforeCommand(({ type }) => type === 'createCluster'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Exchange CD', 'Setup');
    await driver.next('License Agreement');
    await page.getByText('I agree').click();
    await driver.next('Component Selection');
    await page.getByRole('button', { name: 'Action for Microsoft Exchange' }).first().click();
    await page.getByRole('option', { name: 'ForestPrep', exact: true }).click();
    await check('setup components, ForestPrep');
    await driver.next('Prerequisites');
    await check('setup checks, ForestPrep');
    await driver.next('Installation Summary');
    await check('setup summary, ForestPrep');
    await driver.next('Component Progress');
    await check('setup progress, ForestPrep');
    await driver.fastForward();
    await page.getByText('The forest has been prepared for Exchange.').waitFor();
    await check('setup completion, ForestPrep');
  },
);

const setup = desktopTour(
  'Exchange Setup',
  () => sessionBeforeCommand(({ type }) => type === 'installExchange'),
  'NODE1',
  async (driver, check) => {
    await driver.start('Exchange CD', 'Setup');
    await driver.page.getByRole('heading', { name: /Welcome to the Exchange/ }).waitFor();
    await check('setup welcome');
    await driver.next('License Agreement');
    await check('setup license');
    await driver.page.getByText('I agree').click();
    await driver.next('Component Selection');
    await check('setup components');
    await driver.next('Prerequisites');
    await check('setup checks');
    await driver.press('Next >');
    await driver.page.getByRole('alertdialog').waitFor();
    await check('setup cluster-aware');
    await driver.press('OK');
    await check('setup summary');
    await driver.next('Component Progress');
    await check('setup progress');
    await driver.fastForward();
    await driver.page.getByRole('heading', { name: /Completing/ }).waitFor();
    await check('setup completion');
  },
);

const removal = desktopTour('Exchange removal', sessionBeforeEvsRemoval, 'NODE3', async (driver, check) => {
  const { page } = driver;
  await driver.start('Administrative Tools', 'Cluster Administrator');
  await driver.press('OK');
  await page.getByRole('row', { name: 'Resources', exact: true }).first().click();
  await driver.openContextMenu(driver.row('EVS3 System Attendant'));
  await driver.pick('Remove Exchange Virtual Server');
  await page.getByText(/remove the Exchange Virtual Server .* from Active Directory/).waitFor();
  await check('remove Exchange virtual server');
  await driver.press('Yes');
  await driver.press('Close Cluster Administrator - [MAILCLUS]');
  await driver.start('Exchange CD', 'Setup');
  await driver.next('License Agreement');
  await page.getByText('I agree').click();
  await driver.next('Component Selection');
  await page.getByRole('button', { name: 'Action for Microsoft Exchange' }).first().click();
  await page.getByRole('option', { name: 'Remove', exact: true }).click();
  await check('setup components, Remove');
  await driver.next('Prerequisites');
  await check('setup checks, Remove');
});

/** Tours of Exchange Setup and its prerequisites. */
export const exchangeTours: readonly ScreenTour[] = [noNetwork, components, forestPrep, setup, removal];
