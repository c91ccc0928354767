import { describe, expect } from 'vitest';
import type { Command } from '#domain';
import { findDiskByLetter, findDiskResource } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { injectFaults } from '../../src/app/sandbox/faults/fault-commands.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { resourceDefaults } from '../support/build-cluster.ts';
import { openWiringList } from '../support/play/controls.ts';
import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { importRun } from '../support/screens/game-page.ts';
import { submitAndWait } from '../support/screens/recovery-sessions.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { desktopTour, pageTour } from '../support/screens/tours/tour.ts';

const TOOLS = 'Administrative Tools';
const OLD = 'Disk S:';

function findDataDisk(session: Session) {
  const { world } = session.frame();
  const disk = findDiskByLetter(world, 'S');
  if (disk === undefined || findDiskResource(world, disk.id)?.name !== OLD) throw new Error(`No ${OLD}`);
  return disk.number;
}

/** The data disk has been replaced and formatted, and it has a new resource that nothing depends on yet. */
function replacedDiskSession(): Session {
  const session = createTemplateSession('backups');
  const disk = findDataDisk(session);
  const commands: readonly Command[] = [
    { type: 'offlineGroup', group: 'EVS1' },
    { type: 'replaceArrayDisk', disk },
    { type: 'initialiseDisk', node: 'NODE1', disk },
    { type: 'formatVolume', node: 'NODE1', disk, letter: 'S', fileSystem: 'NTFS', label: 'DATA' },
    {
      type: 'createResource',
      group: 'EVS1',
      resource: 'New disk',
      dependsOn: [],
      ...resourceDefaults,
      resourceType: 'Physical Disk',
      parameters: { disk: 'S' },
    },
  ];
  for (const command of commands)
    submitAndWait(session, command).advanceTo(ms(session.frame().world.now + minutes(5)));
  return session;
}

/** The data disk is dirty and has been expanded, and a USB disk on NODE1 is waiting for its drive letter. */
function usbDiskSession(): Session {
  const session = createTemplateSession('backups');
  injectFaults(session, [
    { fault: 'dirty', target: { kind: 'resource', resource: OLD } },
    { fault: 'letterTaken', target: { kind: 'resource', resource: OLD, node: 'NODE1' } },
  ]);
  return submitAndWait(session, { type: 'growArrayDisk', disk: findDataDisk(session), byMb: 10_240 });
}

const array = pageTour(
  'LUN management',
  async (page, check) => {
    const session = createTemplateSession('backups');
    const disk = findDataDisk(session);
    await importRun(page, session);
    await openWiringList(page);
    await page.getByRole('button', { name: 'Settings for ARRAY1' }).click();
    const lun = page.getByRole('group', { name: `Disk ${disk},` });
    await lun.getByLabel('Space to add (GB)').fill('25');
    await page.keyboard.press('Enter');
    await lun.getByText('25 GB unallocated').waitFor();
    await check('expanded LUN');
    const recreate = lun.getByRole('button', { name: 'Re-create' });
    await recreate.press('Enter');
    await page.keyboard.press('Escape');
    await recreate.press('Enter');
    const confirmation = page.getByRole('dialog', { name: `Re-create LUN ${disk}?` });
    expect(await confirmation.textContent()).toContain('S:');
    await confirmation.getByRole('button', { name: 'Re-create' }).press('Enter');
    await lun.getByText('Volume S:').waitFor({ state: 'detached' });
  },
  sharedDesktopPage,
);

const recovery = desktopTour(
  'Disk resource replacement',
  replacedDiskSession,
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.start(TOOLS, 'Server Cluster Recovery Utility');
    await driver.next('Disk Resources');
    await driver.choose('Old physical disk resource', OLD);
    await driver.choose('New physical disk resource', 'New disk');
    await check('disk resources');
    await driver.next('Ready to Replace');
    await page.getByRole('listitem').filter({ hasText: 'System Attendant' }).last().waitFor();
    await driver.next('The disk resource was replaced');
    await page.getByText('No data was restored.').waitFor();
    await check('disk resource replaced');
    await driver.press('Finish');
  },
);

const usb = desktopTour('USB disk and unallocated space', usbDiskSession, 'NODE1', async (driver, check) => {
  await driver.start(TOOLS, 'Disk Management');
  await driver.row('(S:)').getByText('Healthy (At Risk)').waitFor();
  await driver.openContextMenu(driver.row('USB DISK'));
  await driver.pick('Change Drive Letter and Paths...');
  await driver.choose('Drive letter:', 'U:');
  await driver.press('OK');
  await driver.row('USB DISK (U:)').waitFor();
  await driver.page.getByRole('option', { name: '10.00 GB Unallocated' }).click();
  await check('USB disk and unallocated space');
});

describe('disk recovery', () => defineScreenTests([array, recovery, usb]));
