import type { Page } from 'playwright-core';
import { around, before, outage, waysShut } from '../saves.ts';
import { goAnew, importRun, LEVEL, leaveRoomUndrawn } from '../visitor.ts';
import { parts, sight } from './parts.ts';
import { onPage, type Walk } from './walk.ts';

/** Locates a button in the sidebar. */
const side = (page: Page, name: string) => page.getByRole('complementary').getByRole('button', { name });

/** Covers the initial rack room and the panels and dialogs that open from it. */
const start = onPage(
  'Initial rack room',
  async (page, look) => {
    await page.getByRole('radio', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'All racks' }).waitFor();
    await look('room');
    await page.getByRole('button', { name: 'Port names' }).click();
    await look('room, port names');
    await page.getByRole('button', { name: 'Port names' }).click();
    await page.getByRole('button', { name: 'Hint for' }).click();
    await page.getByRole('button', { name: 'Names and addresses' }).click();
    await page.getByRole('button', { name: 'Menu' }).click();
    await look('room, menu, hint, names and addresses');
    await page.getByRole('button', { name: 'Briefing' }).click();
    await page.getByText('The simulation is paused until you close the briefing.').waitFor();
    await look('briefing in the room');
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('button', { name: 'Help and shortcuts' }).click();
    await look('help');
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('button', { name: 'Restart level' }).click();
    await look('restart');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await side(page, 'NODE1 screen').click();
    await page.getByText('No signal').waitFor();
    await look('screen, off');
    await page.getByRole('button', { name: 'Back to rack room' }).click();
    await side(page, 'Open wiring list').click();
    await look('wiring list');
    await page.getByRole('button', { name: 'Connect NODE1 · NIC1' }).click();
    await page.getByRole('dialog').waitFor();
    await look('connect');
    await page.getByRole('dialog').getByRole('combobox').selectOption({ label: 'LAN' });
    await page.getByRole('button', { name: 'Plug in' }).click();
    await page.getByText('is connected to').first().waitFor();
    await look('wiring list, cable connected');
  },
  `#/play/${LEVEL}?seed=7`,
);

/** Covers the pager, which is a separate view only on phones. */
const pager = onPage('Rack room during an outage', async (page, look) => {
  await importRun(page, outage());
  await page.getByRole('button', { name: 'All racks' }).waitFor();
  await look('room, outage');
  await page.getByText('older message').click();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Pager' }).click();
  await look('pager, outage');
});

const work = onPage('Work in progress', async (page, look) => {
  const session = before(({ type }) => type === 'installExchange');
  session.submit({ type: 'shutDownComputer', node: 'NODE2' });
  session.submit({
    type: 'installExchange',
    node: 'NODE1',
    components: ['messaging', 'systemManagement'],
    path: 'C:\\Program Files\\Exchsrvr',
  });
  await importRun(page, session);
  await look('room, jobs in progress');
});

/** Covers the Client access panel, which only some levels show. */
const ways = onPage('Client access', async (page, look) => {
  await importRun(page, waysShut());
  const part = page.getByRole('region', { name: 'Client access' });
  await part.getByText('0 of 120').waitFor();
  await part.getByText('These users can keep working from their local cache').waitFor();
  await part.scrollIntoViewIfNeeded();
  await look('room, client access');
});

const end = onPage('Level complete', async (page, look) => {
  await importRun(page, around('level.ended', -1000));
  await page.getByRole('radio', { name: '60×' }).click();
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  await look('ended');
});

const blind = onPage('Rack room load failure', async (page, look, baseUrl) => {
  await leaveRoomUndrawn(page);
  await goAnew(page, baseUrl, `#/play/${LEVEL}?seed=7`);
  await page.getByRole('grid').waitFor();
  await look('wiring list, scene not loaded');
  await page.getByRole('button', { name: /^Close.*Wiring list/ }).click();
  await page.getByText('The rack room could not be loaded').waitFor();
  await look('room, scene not loaded');
});

/** Tours of the rack room and the wiring list. */
export const roomWalks: readonly Walk[] = [start, parts, sight, pager, work, ways, end, blind];
