import { hours, minutes } from '#kernel';
import { createGoExchangeSession, jobSetupCommands, monthlyJob } from '../../goexchange-session.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/** A session in which GOexchange on NODE1 has finished maintaining EVS1 and is working on EVS2. */
const maintenanceSession = () =>
  createGoExchangeSession(
    ...jobSetupCommands,
    { type: 'installGoExchange', node: 'NODE2' },
    { type: 'planMaintenanceJob', ...monthlyJob, beginsAt: '22:00', every: 'month', endsAt: '06:00' },
    hours(6),
    { type: 'licenseGoExchange', node: 'NODE1', evs: 'EVS2' },
    { type: 'runMaintenanceJob', ...monthlyJob },
    hours(1),
  );

const setup = desktopTour(
  'GOexchange Setup',
  () => createGoExchangeSession({ type: 'holdPowerButton', device: 'NODE2' }, minutes(10)),
  'NODE1',
  async (driver, check) => {
    await driver.start('All Programs', 'GOexchange', 'GOexchange Setup');
    await driver.next('Exchange Virtual Server');
    await driver.page.getByRole('radiogroup', { name: 'Active on NODE1' }).getByText('EVS2').click();
    await check('goexchange setup');
  },
);

const consoleTour = desktopTour('GOexchange Console', maintenanceSession, 'NODE1', async (driver, check) => {
  const selectTreeItem = (name: string) =>
    driver.page.getByRole('treegrid').getByText(name, { exact: true }).click();
  await driver.start('All Programs', 'GOexchange', 'GOexchange Console');
  await selectTreeItem('NODE1');
  await check('goexchange progress');
  await selectTreeItem('Jobs');
  await driver.pick('Action', 'New Job...');
  await check('goexchange new job');
  await driver.press('OK');
  await driver.pick('Action', 'Schedule...');
  await driver.fill('Run time limit:', '23:00');
  await check('goexchange schedule dialog');
  await driver.press('OK');
  await selectTreeItem('Schedule');
  await check('goexchange schedule');
  await selectTreeItem('History');
  await driver.row('Monthly').dblclick();
  await check('goexchange report');
});

/** Tours of GOexchange Setup and the GOexchange Console. */
export const goExchangeTours: readonly ScreenTour[] = [setup, consoleTour];
