import { describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot, getLevelDisclosure } from '#cluster-view';
import { describeWindowsEvent } from '#content';
import { translateEnglish } from '#courseware/translate';
import type { Command, FaultKind, FaultTarget } from '#domain';
import { buildClusterLog, listWindowsEvents } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { listComplaintReports } from '../../../src/app/game/pager/complaints.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';

type Steps = readonly (Command | number)[];

const start = createTemplateSession('nlb');
const cluster: FaultTarget = { kind: 'cluster' };
const evs: FaultTarget = { kind: 'evs', evs: 'EVS1' };
const node1: FaultTarget = { kind: 'node', node: 'NODE1' };
const name: FaultTarget = { kind: 'resource', resource: 'EVS1 Network Name' };
const inject = (fault: FaultKind, target: FaultTarget): Command => ({ type: 'injectFault', fault, target });
const move = (group: string): Command => ({ type: 'moveGroup', group, to: 'NODE2' });

/** Runs commands in the NLB template. A number waits for that many minutes. */
function play(...steps: Steps) {
  const session = start.fork(ms(0));
  for (const step of steps)
    if (typeof step === 'number') session.advanceTo(ms(session.frame().world.now + minutes(step)));
    else expect(session.submit(step, 'instructor'), step.type).toMatchObject({ ok: true });
  return session.frame().world;
}

const offline: Command = { type: 'offlineGroup', group: 'EVS1' };
const online: Command = { type: 'onlineGroup', group: 'EVS1' };
const rename: Command = {
  type: 'setResourceProperties',
  resource: 'EVS1 Network Name',
  parameters: { networkName: 'MAIL1' },
};
const disable: Command = {
  type: 'setServiceStartType',
  node: 'NODE2',
  service: 'MSExchangeIS',
  startType: 'disabled',
};

describe('the logs on the destination node', () => {
  it.each([
    [1073, 5028, 'node.haltedInconsistent', [inject('filterDriver', node1), move('Cluster Group')]],
    [1196, 9005, 'resource.dnsUpdateRefused', [inject('foreignRecord', name), move('EVS1')]],
    [1078, 52, 'resource.winsConflict', [inject('staticWins', name), move('EVS1')]],
    [1049, 5057, 'resource.duplicateAddress', [inject('oldServer', evs), move('EVS1')]],
    [9149, 8240, 'exchange.serverNotInDirectory', [offline, 5, rename, move('EVS1'), 5, online]],
    [1003, 1058, 'resource.failed', [disable, move('EVS1')]],
  ])('contain event %i with status %i and the line %s', (id, status, line, commands) => {
    const world = play(...commands, 10);
    const event = listWindowsEvents(world, 'NODE2').find(({ eventId }) => eventId === id);
    expect(event).toMatchObject({ status });
    expect(event && describeWindowsEvent(event, translateEnglish)?.description).toMatch(
      /^[^{]+ Error code: \d+\.$/,
    );
    expect(buildClusterLog(world, 'NODE2').lines).toContainEqual(
      expect.objectContaining({ type: line, status }),
    );
  });

  it('warn about fragmented memory before the store runs out of it (F2-31)', () => {
    const world = play(inject('memoryFragmented', cluster), move('EVS1'), 10);
    const ids = listWindowsEvents(world, 'NODE2').map(({ eventId }) => eventId);
    expect(ids.filter((id) => id === 9582 || id === 12800)).toEqual([9582, 12800]);
  });
});

it('only the front-end servers log that the back end requires SSL (F2-42)', () => {
  const world = play(inject('backEndSsl', evs));
  const idsOn = (node: string) =>
    listWindowsEvents(world, node).flatMap(({ source, eventId }) =>
      source === 'MSExchangeOMA' ? eventId : [],
    );
  expect(['WEB2', 'NODE1'].map(idsOn)).toEqual([[1805, 1507], []]);
});

describe('the help desk', () => {
  const reportsAfter = (...steps: Steps) => {
    const { events, now } = play(...steps);
    return listComplaintReports(events, now).map(({ params }) => `${params.text} ${params.servers}`);
  };
  const flood = inject('switchFlooding', cluster);
  const repair: Command = { type: 'healFault', fault: 'switchFlooding', target: cluster };

  it.each([
    ['switchFlooding', cluster, 'slow'],
    ['offloading', node1, 'disconnects'],
    ['staleRecord', name, 'serverNotFound'],
    ['newOwaName', cluster, 'noWebSite'],
  ] as const)('reports the symptom of a %s fault once, after three minutes', (fault, target, text) => {
    expect(reportsAfter(inject(fault, target), 2)).toEqual([]);
    expect(reportsAfter(inject(fault, target), 30)).toEqual([`${text} EVS1`]);
  });

  it('reports the end of slow responses only if it reported them', () => {
    expect(reportsAfter(flood, 1, repair, 10)).toEqual([]);
    expect(reportsAfter(flood, 5, repair, 10)).toEqual(['slow EVS1', 'slowEnded EVS1']);
  });

  it('does not mistake an outage for an improvement', () => {
    expect(reportsAfter(flood, 5, offline, 20)).toEqual(['slow EVS1']);
  });

  it('combines the reports from several servers', () => {
    const session = createTemplateSession('active-active');
    session.submit(inject('memoryFragmented', cluster), 'instructor');
    const reports = listComplaintReports(session.frame().world.events, ms(minutes(3)));
    expect(reports.map(({ params }) => params.servers)).toEqual(['EVS1, EVS2']);
  });
});

it('monitoring reports the stopped MTA like a real failure (F2-64)', () => {
  expect(listPagerMessages(play(inject('mtaAlert', cluster)), translateEnglish).at(-1)).toMatchObject({
    tone: 'alarm',
    body: 'The Microsoft Exchange MTA Stacks service is stopped on NODE2.',
  });
});

describe('the cluster view', () => {
  const restricted = getLevelDisclosure({ tools: ['cluster-administrator', 'nlb-manager'] }, false);
  const modelAfter = (...steps: Steps) => getClusterSnapshot(play(...steps, 5), restricted).model;

  it.each([
    ['filterDriver', node1],
    ['foreignRecord', name],
    ['staticWins', name],
    ['oldServer', evs],
    ['firewall', cluster],
    ['mtaAlert', cluster],
  ] as const)('does not reveal a latent %s fault', (fault, target) => {
    expect(modelAfter(inject(fault, target))).toEqual(modelAfter());
  });

  it('does not log a complaint as ended when the server goes down', () => {
    const { events } = play(inject('switchFlooding', cluster), 5, offline, 5);
    expect(events.map(({ type }) => type).filter((type) => type.startsWith('users.complain'))).toEqual([
      'users.complain',
      'users.complaintMasked',
    ]);
  });

  it('shows that users complain, but not why', () => {
    const model = modelAfter(inject('switchFlooding', cluster));
    expect(model.users).toMatchObject({ affected: 0, hasComplaints: true });
    expect(modelAfter(inject('cacheBattery', { kind: 'device', device: 'ARRAY1' }))).toEqual(model);
    expect(getClusterSnapshot(play(), fullDisclosure).model.users.hasComplaints).toBe(false);
  });
});
