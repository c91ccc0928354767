import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { openComponentSelection } from '../support/play/exchange-setup.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { rowWithText } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  fastForwardUntil,
  offlineResourceRow,
  openConsole,
  skipUntil,
  windowByTitle,
} from '../support/play/ui-steps.ts';
import { exchange2000Session, sessionBeforeEvsRemoval } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

describe('removing and upgrading a virtual server', () => {
  it('removes the virtual server from the System Attendant menu and uninstalls Exchange in level 11', async () => {
    const page = await mountServerScreen(sessionBeforeEvsRemoval(), 'NODE3');
    const driver = createPointerDriver(page);
    const opening = await openConsole(driver, 'NODE3', ['Administrative Tools', 'Cluster Administrator']);
    await driver.press(button(opening, 'OK'));
    const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
    await driver.openRow(window.getByRole('treegrid', { name: 'Cluster tree' }), 'Resources');
    const list = window.getByRole('grid').last();
    await driver.command(window, list, 'EVS3 System Attendant', ['Remove Exchange Virtual Server']);
    await window.getByText(/remove the Exchange Virtual Server .* from Active Directory/).waitFor();
    await answerMessageBox(driver, window, 'Yes');
    await list.getByText('EVS3 System Attendant').waitFor({ state: 'detached' });

    const setup = await openComponentSelection(driver, 'NODE3');
    await driver.choose(
      setup.getByRole('button', { name: /Action for Microsoft Exchange/ }).first(),
      'Remove',
    );
    await clickNext(driver, setup);
    await setup.getByText('Virtual servers in the cluster').waitFor();
    await clickNext(driver, setup);
    await clickNext(driver, setup);
    await skipUntil(driver, setup.getByText('Exchange has been removed from NODE3.'));
    expect(await listSubmittedCommands(page)).toEqual([
      { type: 'removeVirtualServer', resource: 'EVS3 System Attendant', from: 'NODE3' },
      { type: 'removeExchange', node: 'NODE3' },
    ]);
    expect(pageProblems(page)).toEqual([]);
  });

  it('upgrades the passive node and then the Exchange 2000 virtual server in level 24 (E-77)', async () => {
    const page = await mountServerScreen(exchange2000Session(), 'NODE2');
    const driver = createPointerDriver(page);
    const setup = await openComponentSelection(driver, 'NODE2');
    await setup.getByRole('button', { name: /Upgrade Action for Microsoft Exchange$/ }).waitFor();
    expect(await setup.getByRole('button', { name: /Upgrade Action for/ }).count()).toBe(3);
    await clickNext(driver, setup);
    await clickNext(driver, setup);
    await answerMessageBox(driver, page.locator('body'), 'OK');
    await setup.getByText(/^Upgrade: .*Messaging/).waitFor();
    await clickNext(driver, setup);
    await skipUntil(driver, setup.getByText(/In Cluster Administrator, .* upgrade the virtual server/));
    await driver.press(button(setup, 'Finish'));

    const opening = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Cluster Administrator']);
    await driver.press(button(opening, 'OK'));
    const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
    const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
    const list = window.getByRole('grid').last();
    await driver.selectRow(tree, 'EVS1');
    await driver.command(window, tree, 'EVS1', ['Take Offline']);
    await fastForwardUntil(driver, offlineResourceRow(list, 'Disk S:'));
    await driver.command(window, tree, 'EVS1', ['Move Group', 'NODE2']);
    await rowWithText(list, 'Disk S:').filter({ hasText: 'NODE2' }).waitFor();
    await driver.command(window, list, 'EVS1 System Attendant', ['Upgrade Exchange Virtual Server']);
    await window.getByText(/from Version 6\.0 .* to Version 6\.5 \(Build 6944\.4\)/).waitFor();
    await answerMessageBox(driver, window, 'Yes');
    expect((await listSubmittedCommands(page)).map(({ type }) => type)).toEqual([
      'installExchange',
      'offlineGroup',
      'moveGroup',
      'upgradeVirtualServer',
    ]);
    expect(pageProblems(page)).toEqual([]);
  });
});
