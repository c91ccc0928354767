import { hours, minutes } from '#kernel';
import { monthly, oneLicence, withJob } from '../../one-licence.ts';
import { atDesk, type Walk } from './walk.ts';

/** A session in which GOexchange on NODE1 has finished maintaining EVS1 and is working on EVS2. */
const inTheNight = () =>
  oneLicence(
    ...withJob,
    { type: 'installGoExchange', node: 'NODE2' },
    { type: 'planMaintenanceJob', ...monthly, beginsAt: '22:00', every: 'month', endsAt: '06:00' },
    hours(6),
    { type: 'licenseGoExchange', node: 'NODE1', evs: 'EVS2' },
    { type: 'runMaintenanceJob', ...monthly },
    hours(1),
  );

const setup = atDesk(
  'GOexchange Setup',
  () => oneLicence({ type: 'holdPowerButton', device: 'NODE2' }, minutes(10)),
  'NODE1',
  async (desk, look) => {
    await desk.start('All Programs', 'GOexchange', 'GOexchange Setup');
    await desk.next('Exchange Virtual Server');
    await desk.page.getByRole('radiogroup', { name: 'Active on NODE1' }).getByText('EVS2').click();
    await look('goexchange setup');
  },
);

const atWork = atDesk('GOexchange Console', inTheNight, 'NODE1', async (desk, look) => {
  const go = (name: string) => desk.page.getByRole('treegrid').getByText(name, { exact: true }).click();
  await desk.start('All Programs', 'GOexchange', 'GOexchange Console');
  await go('NODE1');
  await look('goexchange progress');
  await go('Jobs');
  await desk.pick('Action', 'New Job...');
  await look('goexchange new job');
  await desk.press('OK');
  await desk.pick('Action', 'Schedule...');
  await desk.write('Run time limit:', '23:00');
  await look('goexchange schedule dialog');
  await desk.press('OK');
  await go('Schedule');
  await look('goexchange schedule');
  await go('History');
  await desk.row('Monthly').dblclick();
  await look('goexchange report');
});

/** Tours of GOexchange Setup and the GOexchange Console. */
export const goExchangeWalks: readonly Walk[] = [setup, atWork];
