import { beforeAll, describe, expect, it } from 'vitest';
import { type Disclosure, fullDisclosure, type Selection } from '#cluster-view';
import { describeDomainEvent, describeUnsafeAct } from '#content';
import type { Command } from '#domain';
import {
  findPart,
  getPartState,
  getRaidState,
  getUpsRuntimeMs,
  listRaidDisks,
  listUnzonedAdapters,
  rows,
} from '#domain/selectors';
import { formatDuration, translate } from '#i18n';
import { minutes, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, type Session } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { createUndoHistory } from '../../../src/app/game/undo-history.ts';
import { inspect } from '../../../src/app/play/inspector/inspect.ts';
import { replaceCable } from '../../../src/app/play/rack-room/part-commands.ts';
import { listSpareOptions } from '../../../src/app/play/rack-room/spare-choices.ts';
import { getAmbience } from '../../../src/app/play/room/room-sounds.ts';
import { deviceModels } from '../../../src/levels/device-models.ts';
import { buildRackViewModel } from '../../../src/rack/model/build-view-model.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listHelpCommands } from '../../support/coached-run.ts';
import { loadEnglish } from '../inspector/support.ts';

const FAILED = 'ARRAY1/bay5';
const restricted: Disclosure = { ...fullDisclosure, internals: false };
const start = (level: CompiledLevel = getBuiltInLevel('61-replace-a-drive')) =>
  createSession({ level, seed: 1 });
const worldOf = (session: Session) => session.frame().world;
const wait = (session: Session, count: number) =>
  session.advanceTo(ms(worldOf(session).now + minutes(count)));

function submit(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
}

const failPart = (session: Session, part: string) =>
  expect(
    session.submit({ type: 'injectFault', fault: 'part', target: { kind: 'part', part } }, 'instructor'),
  ).toMatchObject({ ok: true });

function view(session: Session, selection: Selection, disclosure = fullDisclosure) {
  const { status, charts = [], facts = [] } = inspect(worldOf(session), selection, disclosure) ?? {};
  return {
    status,
    machines: charts.map((chart) => worldOf(session).charts[chart]?.machine),
    facts: Object.fromEntries(facts.map(({ id, value }) => [id, value])),
  };
}

beforeAll(loadEnglish);

describe('the inspector', () => {
  const drive: Selection = { kind: 'part', id: FAILED };

  it('follows a drive and its set through a replacement', () => {
    const session = start();
    expect(view(session, drive)).toMatchObject({
      status: 'Failed',
      machines: ['drive', 'raidSet'],
      facts: {
        led: 'amber',
        raidState: 'Degraded, 3 of 4 drives',
        nextLoss: expect.stringMatching(/^LUN 2.* stops\.$/),
      },
    });
    expect(view(session, { kind: 'part', id: 'ARRAY1/bay1' }).facts.nextLoss).toMatch(/stays online/);
    submit(session, { type: 'removePart', part: FAILED }, { type: 'installPart', part: FAILED });
    expect(view(session, drive).facts.installation).toBe('0%, 30 s left');
    wait(session, 72.5);
    expect(view(session, drive).facts).toMatchObject({
      led: 'flashing green',
      rebuild: '50%, 1 h 12 min left',
    });
  });

  it('shows only the LED and the labels of a part without internals', () => {
    expect(view(start(), drive, restricted)).toEqual({
      status: null,
      machines: [],
      facts: { contents: '72 GB drive', led: 'amber', raidSet: expect.stringMatching(/^LUN 2.*RAID 5$/) },
    });
  });

  it('cannot tell a failed card from a failed cable without internals', () => {
    const [card, cable] = [start(), start()];
    failPart(card, 'NODE2/hba1');
    failPart(cable, 'NODE2/hba1/cable');
    for (const id of ['NODE2/hba1', 'NODE2/hba1/cable']) {
      const selection = { kind: 'part', id } as const;
      expect(view(card, selection, restricted)).toEqual(view(cable, selection, restricted));
      expect(view(card, selection)).not.toEqual(view(cable, selection));
    }
  });
});

it('shows the runtime of a UPS at its present load, and its statechart only with internals', () => {
  const base = getBuiltInLevel('61-replace-a-drive');
  const { ports } = deviceModels['ups-small'];
  const devices = base.setup.devices.map((one) =>
    one.name === 'UPS-A' ? { ...one, ports, batteryMs: minutes(10), ratingWatts: 1000 } : one,
  );
  const session = start({ ...base, setup: { ...base.setup, devices } });
  submit(session, { type: 'connectCable', cableKind: 'power', from: 'PDU-A/out5', to: 'UPS-A/psu1' });
  const ups = rows(worldOf(session), 'device').find(({ battery }) => battery) ?? expect.unreachable();
  const runtimeMs = getUpsRuntimeMs(worldOf(session), ups) ?? 0;
  expect(runtimeMs).not.toBe(ups.battery?.chargeMs);
  expect(view(session, { kind: 'device', id: ups.id }, restricted)).toMatchObject({
    machines: [],
    facts: {
      battery: expect.stringContaining(formatDuration(runtimeMs)),
      load: expect.stringMatching(/W of .* W/),
    },
  });
  expect(view(session, { kind: 'device', id: ups.id }).machines).toContain('ups');
});

describe('the spares cart', () => {
  it('offers new drives of every size and the removed ones, without saying whether they work', () => {
    const session = start();
    submit(session, { type: 'removePart', part: FAILED });
    expect(listSpareOptions(worldOf(session), { kind: 'drive' }).map(({ label }) => label)).toEqual([
      '36 GB drive, new (1 left)',
      '72 GB drive, new (1 left)',
      '72 GB drive, previously drive 5 of ARRAY1',
    ]);
  });

  it('replaces a cable in one undoable action, and only if there is a new one', async () => {
    const session = start();
    const history = createUndoHistory(session, []);
    const cable = findPart(worldOf(session), 'NODE2/hba1/cable') ?? expect.unreachable();
    failPart(session, cable.name);
    replaceCable(session, cable.name);
    expect(session.deeds()).toEqual([]);
    submit(session, { type: 'orderPart', kind: 'cable' });
    await Promise.resolve(wait(session, 20));
    replaceCable(session, cable.name);
    wait(session, 1);
    expect(getPartState(worldOf(session), cable)).toBe('Ok');
    history.undo();
    expect(getPartState(worldOf(session), cable)).toBe('Failed');
  });
});

describe('the coach', () => {
  it('has a drive that is too small taken out again', () => {
    const session = start();
    submit(session, { type: 'removePart', part: FAILED }, { type: 'installPart', part: FAILED, sizeGb: 36 });
    expect(listHelpCommands(session)).toMatchObject([
      { type: 'removePart' },
      { type: 'installPart', part: FAILED },
    ]);
    expect(session.report().outcome).toBe('won');
  });

  it('has the wrong drive put back and its LUN re-enabled', () => {
    const session = start();
    submit(session, { type: 'removePart', part: 'ARRAY1/bay4' });
    expect(listHelpCommands(session)).toMatchObject([
      { type: 'installPart', removed: 'ARRAY1/bay4' },
      { type: 'enableArrayDisk', disk: 2 },
      { type: 'onlineGroup', group: 'EVS1' },
      { type: 'removePart', part: FAILED },
      { type: 'installPart', part: FAILED },
    ]);
    expect(listRaidDisks(worldOf(session)).map((disk) => getRaidState(worldOf(session), disk))).toEqual([
      'Ok',
      'Ok',
    ]);
  });

  it.each([1, 3, 10, 30])(
    'leads to the end of the lab %i minutes after the wrong drive was pulled',
    (count) => {
      const session = start();
      submit(session, { type: 'removePart', part: 'ARRAY1/bay3' });
      wait(session, count);
      listHelpCommands(session);
      expect(session.report().outcome).toBe('won');
    },
  );
});

it('keeps the status LED amber until a failed part has been replaced', () => {
  const session = start();
  const getLed = () => buildRackViewModel(worldOf(session)).devices.find(({ name }) => name === 'NODE2')?.led;
  failPart(session, 'NODE2/psu2');
  expect(getLed()).toBe('warning');
  submit(session, { type: 'removePart', part: 'NODE2/psu2' });
  expect(getLed()).toBe('warning');
  submit(session, { type: 'orderPart', kind: 'supply' });
  wait(session, 20);
  submit(session, { type: 'installPart', part: 'NODE2/psu2' });
  wait(session, 1);
  expect(getLed()).toBe('good');
});

it('sounds an alarm for each amber drive that has not been silenced, and never for a dark link', () => {
  const session = start();
  failPart(session, 'NODE2/hba1');
  const { fans, alarms } = getAmbience(worldOf(session), []);
  expect(alarms).toEqual(['driveAlarm']);
  expect(getAmbience(worldOf(session), [FAILED]).alarms).toEqual([]);
  failPart(session, 'ARRAY1/bay1');
  submit(session, { type: 'holdPowerButton', device: 'NODE2' });
  const later = getAmbience(worldOf(session), [FAILED]);
  expect(later.alarms).toEqual(['driveAlarm']);
  expect(later.fans).toBeLessThan(fans);
});

it('pages about a failed part only in a monitored level', () => {
  const session = start();
  failPart(session, 'NODE2/psu1');
  const isPaged = (monitoring: 'full' | 'alarms' | 'none') =>
    listPagerMessages(worldOf(session), translate, { monitoring }).some(({ body }) => body.includes('NODE2'));
  expect([isPaged('full'), isPaged('alarms'), isPaged('none')]).toEqual([true, true, false]);
});

it('uses the display name of a part in the timeline and for an unsafe act', () => {
  const session = start();
  submit(session, { type: 'removePart', part: 'ARRAY1/bay4' });
  const event =
    worldOf(session).events.findLast(({ type }) => type === 'part.removed') ?? expect.unreachable();
  expect(describeDomainEvent(event, translate)).toBe('Removed: drive 4 of ARRAY1');
  expect(describeUnsafeAct({ rule: 'unprotectedPart', subject: event.subject }, translate)).toContain(
    'drive 4 of ARRAY1',
  );
});

it('lists a replaced HBA as unzoned until the zones are saved again', () => {
  const base = getBuiltInLevel('07-three-and-one');
  const devices = base.setup.devices.map((one) =>
    one.name === 'FC-SW1' ? { ...one, zonesByWwn: true as const } : one,
  );
  const session = start({ ...base, setup: { ...base.setup, devices } });
  const getSwitch = () =>
    rows(worldOf(session), 'device').find(({ name }) => name === 'FC-SW1') ?? expect.unreachable();
  const listUnzoned = () => listUnzonedAdapters(worldOf(session), getSwitch()).map(({ id }) => id);
  const setZones: Command = {
    type: 'setZones',
    device: 'FC-SW1',
    zones: [{ name: 'All', ports: [...'12345678'] }],
  };
  submit(
    session,
    setZones,
    { type: 'holdPowerButton', device: 'NODE1' },
    { type: 'removePart', part: 'NODE1/hba1' },
    { type: 'removePart', part: 'NODE1/hba2' },
    { type: 'installPart', part: 'NODE1/hba1', removed: 'NODE1/hba2' },
  );
  expect(listUnzoned()).toEqual(['NODE1/hba1']);
  submit(session, setZones);
  expect(listUnzoned()).toEqual([]);
});
