import { chooseFrom, menuButton, openWiringList, setSpeed } from '../../play/controls.ts';
import { DEFAULT_LEVEL_ID, importRun } from '../game-page.ts';
import {
  clientAccessOutageSession,
  outageSession,
  sessionBeforeCommand,
  sessionNearEvent,
} from '../session-fixtures.ts';
import { sharedDesktopPage } from '../shared-page.ts';
import { partsShelfTour, zoningAndMaskingTour } from './parts.ts';
import { pageTour, type ScreenTour } from './tour.ts';

/** Covers the initial rack room and the panels and dialogs that open from it. */
const start = pageTour(
  'Initial rack room',
  async (page, check) => {
    await setSpeed(page, 'Pause');
    await menuButton(page, 'view').waitFor();
    await check('room');
    await chooseFrom(page, 'view', 'Port names');
    await check('room, port names');
    await chooseFrom(page, 'view', 'Hide port names');
    await chooseFrom(page, 'help', /^Hint 1/);
    await page.getByRole('button', { name: 'Names and addresses' }).click();
    await menuButton(page, 'help').click();
    await check('room, menu, hint, names and addresses');
    await page.getByRole('menuitem', { name: 'Briefing' }).click();
    await page.getByText('The simulation is paused until you close the briefing.').waitFor();
    await check('briefing in the room');
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    await chooseFrom(page, 'help', 'Shortcuts and metrics');
    await check('help');
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    // A dialog that was opened from the menu returns the focus to the menu's button.
    await page.locator('.help-menu:focus').waitFor();
    await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('menuitem', { name: 'Restart level' }).click();
    await check('restart');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'NODE1 screen' }).click();
    await page.getByText('No signal').waitFor();
    await check('screen, off');
    await page.getByRole('button', { name: 'Rack', exact: true }).click();
    await openWiringList(page);
    await page.getByRole('button', { name: 'Connect NODE1 · NIC1' }).click();
    await page.getByRole('dialog').waitFor();
    await check('connect');
    await page.getByRole('dialog').getByRole('combobox').selectOption({ label: 'LAN' });
    await page.getByRole('button', { name: 'Plug in' }).click();
    await page.getByText('is connected to').first().waitFor();
    await check('wiring list, cable connected');
  },
  `#/play/${DEFAULT_LEVEL_ID}?seed=7`,
);

/** Covers the pager, which is a separate view only on phones. */
const pager = pageTour('Rack room during an outage', async (page, check) => {
  await importRun(page, outageSession());
  await menuButton(page, 'view').waitFor();
  await check('room, outage');
  await page.getByRole('button', { name: 'more messages' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Pager' }).click();
  await check('pager, outage');
});

const work = pageTour('Work in progress', async (page, check) => {
  const session = sessionBeforeCommand(({ type }) => type === 'installExchange');
  session.submit({ type: 'shutDownComputer', node: 'NODE2' });
  session.submit({
    type: 'installExchange',
    node: 'NODE1',
    components: ['messaging', 'systemManagement'],
    path: 'C:\\Program Files\\Exchsrvr',
  });
  await importRun(page, session);
  await check('room, jobs in progress');
});

/** Covers the Client access panel, which only some levels show. */
const clientAccess = pageTour('Client access', async (page, check) => {
  await importRun(page, clientAccessOutageSession());
  const part = page.getByRole('region', { name: 'Client access' });
  await part.getByText('0 of 120').waitFor();
  await part.getByText('These users can keep working from their local cache').waitFor();
  await part.scrollIntoViewIfNeeded();
  await check('room, client access');
});

const end = pageTour('Level complete', async (page, check) => {
  await importRun(page, sessionNearEvent('level.ended', -1000));
  await setSpeed(page, '60×');
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  await check('ended');
});

const sceneLoadFailure = pageTour(
  'Rack room load failure',
  async (page, check, baseUrl) => {
    await page.goto(`${baseUrl}#/play/${DEFAULT_LEVEL_ID}?seed=7`);
    await page.getByRole('grid').waitFor();
    await page.getByRole('button', { name: /^Close.*Wiring list/ }).click();
    await page.getByText('The rack room could not be loaded').waitFor();
    await check('room, scene not loaded');
  },
  sharedDesktopPage,
);

/** Tours of the rack room and the wiring list. */
export const rackRoomTours: readonly ScreenTour[] = [
  start,
  partsShelfTour,
  zoningAndMaskingTour,
  pager,
  work,
  clientAccess,
  end,
  sceneLoadFailure,
];
