import { describe, expect, it } from 'vitest';
import type { Selection } from '#cluster-view';
import {
  type FaultKind,
  faultSpecs,
  listInjectableFaults,
  listInvariantViolations,
  type World,
} from '#domain';
import {
  findEvsByName,
  findNodeByName,
  getHostName,
  isNicReachableByUsers,
  listClusterNodes,
  listWindowsEvents,
  nodeState,
  resourceState,
  rows,
} from '#domain/selectors';
import { ms } from '#kernel';
import type { Session } from '#session';
import { type ActiveFault, listActiveFaults } from '#session';
import { sandboxTemplateIds } from '../../../src/app/platform/routes/sandbox-ids.ts';
import { injectFaults, submitFaultRepair } from '../../../src/app/sandbox/faults/fault-commands.ts';
import {
  type FaultOffer,
  listFaultOffers,
  listPartFaults,
} from '../../../src/app/sandbox/faults/fault-offers.ts';
import { listSelectableTargets } from '../../../src/app/sandbox/faults/fault-targets.ts';
import { findManualRepair } from '../../../src/app/sandbox/faults/repair-results.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';

const faultKinds = Object.keys(faultSpecs) as FaultKind[];
const worldOf = (session: Session): World => session.frame().world;
const wait = (session: Session, seconds: number) =>
  session.advanceTo(ms(worldOf(session).now + seconds * 1000));

function listAllOffers(world: World): readonly FaultOffer[] {
  const selections = [null, ...listSelectableTargets(world).map(({ selection }) => selection)];
  const offers = selections.flatMap((selection) =>
    listFaultOffers(world, selection).flatMap((offer): readonly FaultOffer[] =>
      offer[0].target.kind === 'part'
        ? listPartFaults(world, selection, offer[0].fault).map((one) => [one])
        : [offer],
    ),
  );
  return [...new Map(offers.map((offer) => [JSON.stringify(offer), offer])).values()];
}

const starts = new Map(sandboxTemplateIds.map((id) => [id, createTemplateSession(id)]));
const offersByTemplate = new Map([...starts].map(([id, session]) => [id, listAllOffers(worldOf(session))]));
const start = (id: (typeof sandboxTemplateIds)[number]): Session => starts.get(id)?.fork(ms(0)) as Session;

function repairAll(session: Session): void {
  for (const fault of listActiveFaults(worldOf(session)))
    if (findManualRepair(worldOf(session), fault) === 'finishUpdate') finishUpdate(session);
    else if (findManualRepair(worldOf(session), fault) === 'recoverDatabase')
      repairDatabase(session, fault.target.kind === 'evs' ? fault.target.evs : '');
    else if (!needsRestart(worldOf(session), fault))
      expect(submitFaultRepair(session, fault), fault.id).toMatchObject({ ok: true });
  restartAffectedNodes(session);
}

/** Follows the panel's advice for the faults that only a restart removes. */
function restartAffectedNodes(session: Session): void {
  const world = worldOf(session);
  for (const fault of listActiveFaults(world).filter((one) => needsRestart(world, one)))
    for (const { name: node } of listClusterNodes(world).toReversed()) {
      if (fault.target.kind === 'node' && fault.target.node !== node) continue;
      expect(session.submit({ type: 'restartComputer', node }), node).toMatchObject({ ok: true });
      wait(session, 900);
    }
}

const needsRestart = (world: World, fault: ActiveFault): boolean =>
  findManualRepair(world, fault)?.startsWith('restart') === true;

/** Follows the panel's advice for a partial update. The servers stay offline until every node is updated. */
function finishUpdate(session: Session): void {
  wait(session, 3600);
  const servers = rows(worldOf(session), 'evs').map(({ name }) => name);
  for (const group of servers) session.submit({ type: 'offlineGroup', group });
  for (const { name: node } of listClusterNodes(worldOf(session)))
    if (session.submit({ type: 'installExchangeServicePack', node, pack: 2 }).ok) wait(session, 3600);
  for (const name of servers)
    expect(
      session.submit({ type: 'upgradeVirtualServer', resource: `${name} System Attendant` }),
    ).toMatchObject({ ok: true });
  for (const group of servers) session.submit({ type: 'onlineGroup', group });
}

/** Follows the panel's advice for a corrupt database. */
function repairDatabase(session: Session, server: string): void {
  const evs = findEvsByName(worldOf(session), server) ?? expect.unreachable();
  const node = getHostName(worldOf(session), evs);
  const store = { node, server, storageGroup: 'First Storage Group', store: `Mailbox Store (${server})` };
  session.submit({ type: 'dismountStore', ...store });
  expect(session.submit({ type: 'runDatabaseTool', ...store, tool: 'repair' })).toMatchObject({ ok: true });
  wait(session, 4 * 3600);
}

function inject(session: Session, selection: Selection | null, kind: FaultKind): FaultOffer {
  const offer = listFaultOffers(worldOf(session), selection).find(([{ fault }]) => fault === kind);
  if (offer === undefined) throw new Error(`${kind} is not offered`);
  expect(injectFaults(session, offer).ok).toBe(true);
  return offer;
}

/** Whether there is nothing to repair, because the process is already restarting or the alarm is false. */
function recoversAutomatically(world: World, [{ fault, target }]: FaultOffer): boolean {
  if (target.kind !== 'resource') return ['monitorCrash', 'serviceCrash', 'mtaAlert'].includes(fault);
  return rows(world, 'resource').some(
    ({ id, name }) => name === target.resource && resourceState(world, id) !== 'Online',
  );
}

describe.each(sandboxTemplateIds)('faults in the %s template', (id) => {
  const offers = offersByTemplate.get(id) ?? [];
  const offeredKinds = faultKinds.filter((kind) => offers.some(([{ fault }]) => fault === kind));

  it.each(offeredKinds)('accepts, lists and repairs every %s fault', (kind) => {
    for (const offer of offers.filter(([{ fault }]) => fault === kind)) {
      const session = start(id);
      const name = JSON.stringify(offer);
      expect(injectFaults(session, offer), name).toMatchObject({ ok: true });
      const expected = recoversAutomatically(worldOf(session), offer) ? [] : offer.map(({ fault }) => fault);
      expect(
        listActiveFaults(worldOf(session)).map(({ fault }) => fault),
        name,
      ).toEqual(expected);
      wait(session, 2);
      repairAll(session);
      for (const fault of listActiveFaults(worldOf(session))) {
        // The panel tells the user to reinstall Windows, so that must clear the fault.
        expect(findManualRepair(worldOf(session), fault), name).toBe('diskReplaced');
        const node = fault.target.kind === 'node' ? fault.target.node : '';
        wait(session, 600);
        expect(session.submit({ type: 'reinstallWindows', node }), name).toMatchObject({ ok: true });
        wait(session, 4 * 3600);
      }
      expect(listActiveFaults(worldOf(session)), name).toEqual([]);
      expect(rows(worldOf(session), 'cable').length, name).toBe(rows(worldOf(start(id)), 'cable').length);
      expect(listInvariantViolations(worldOf(session)), name).toEqual([]);
    }
  });

  it("offers every fault in the instructor's list", () => {
    const key = ({ fault, target }: FaultOffer[0]) => `${fault} ${Object.values(target).slice(0, 2)}`;
    const offered = new Set(offers.flat().map(key));
    const missing = listInjectableFaults(worldOf(start(id)))
      // This target is only another name for one of the nodes.
      .filter(({ target }) => target.kind !== 'ownerOfEvs')
      .filter((one) => !offered.has(key(one)));
    expect(missing).toEqual([]);
  });
});

describe('sandbox faults', () => {
  const node1: Selection = { kind: 'node', id: 'node:NODE1' };

  it('offers every fault kind in at least one template', () => {
    const offered = new Set([...offersByTemplate.values()].flat(2).map(({ fault }) => fault));
    expect([...offered].toSorted()).toEqual(faultKinds.toSorted());
  });

  // After a system disk failure, the user must also restore or reinstall Windows.
  const repairable = faultKinds.filter(
    (kind) => faultSpecs[kind].targets === 'computers' && kind !== 'systemDisk',
  );
  it.each(repairable)('returns a node to the cluster when a %s fault is repaired later', (kind) => {
    const session = start('active-passive');
    inject(session, node1, kind);
    wait(session, 40);
    repairAll(session);
    wait(session, 1800);
    const world = worldOf(session);
    expect(listClusterNodes(world).map(({ id }) => nodeState(world, id))).toEqual(['Up', 'Up']);
    expect(world.ledger.open).toEqual({});
  });

  it('fails a site, while users still reach the other site through its own uplink', () => {
    const session = start('majority-node-set');
    const listReachable = (world = worldOf(session)) =>
      rows(world, 'nic').flatMap((nic) => (isNicReachableByUsers(world, nic) ? nic.node : []));
    const all = listReachable();
    injectFaults(session, [{ fault: 'site', target: { kind: 'site', site: 'London' } }]);
    wait(session, 60);
    expect(listReachable()).toEqual([findNodeByName(worldOf(session), 'NODE3')?.id]);
    repairAll(session);
    wait(session, 900);
    expect(listReachable()).toEqual(all);
  });

  it('partitions the two sites, so that the site with the majority takes over', () => {
    const session = start('majority-node-set');
    const offer = inject(session, null, 'cut');
    expect(offer.map(({ target }) => target)).toMatchObject([
      { between: [['NODE1', 'NODE2'], ['NODE3']] },
      { between: [['NODE1', 'NODE2'], ['NODE3']] },
    ]);
    wait(session, 600);
    expect(nodeState(worldOf(session), 'node:NODE3')).toBe('Down');
    expect(worldOf(session).ledger.open).toEqual({});
    repairAll(session);
    wait(session, 1800);
    expect(nodeState(worldOf(session), 'node:NODE3')).toBe('Up');
  });

  it('offers faults on NLB hosts, except those in the Cluster service', () => {
    const kinds = listFaultOffers(worldOf(start('nlb')), { kind: 'node', id: 'node:WEB1' }).map(
      ([{ fault }]) => fault,
    );
    expect(kinds).toEqual(expect.arrayContaining(['power', 'hang', 'webHang']));
    for (const kind of ['serviceCrash', 'filterDriver', 'offloading']) expect(kinds).not.toContain(kind);
  });

  it('offers network faults on the NLB cluster, whose hosts log the end of a partition', () => {
    const session = start('nlb');
    const nlb: Selection = { kind: 'nlb', id: 'nlb' };
    expect(listFaultOffers(worldOf(session), nlb).map(([{ fault }]) => fault)).toEqual(
      expect.arrayContaining(['multicastArp', 'switchFlooding', 'newOwaName']),
    );
    expect(inject(session, nlb, 'cut')).toMatchObject([
      { target: { between: [['WEB1'], ['WEB2', 'WEB3']] } },
    ]);
    wait(session, 60);
    repairAll(session);
    const hasEvent = (node: string) =>
      listWindowsEvents(worldOf(session), node).some(
        ({ source, eventId }) => source === 'WLBS' && eventId === 18,
      );
    expect(['WEB1', 'WEB3', 'NODE1'].map(hasEvent)).toEqual([true, true, false]);
  });

  it('does not offer an active fault again', () => {
    const session = start('active-passive');
    inject(session, node1, 'power');
    expect(listFaultOffers(worldOf(session), node1).map(([{ fault }]) => fault)).not.toContain('power');
  });

  it('does not list a repaired fault when the server later goes down for a different reason', () => {
    const session = start('active-passive');
    for (const kind of ['hang', 'serviceCrash'] as const) {
      inject(session, node1, kind);
      repairAll(session);
      wait(session, 1800);
    }
    inject(session, node1, 'power');
    wait(session, 60);
    expect(listActiveFaults(worldOf(session)).map(({ fault }) => fault)).toEqual(['power']);
  });

  it('does not mistake a partition for an earlier Cluster service crash', () => {
    const session = start('majority-node-set');
    inject(session, { kind: 'node', id: 'node:NODE3' }, 'serviceCrash');
    wait(session, 1800);
    inject(session, null, 'cut');
    wait(session, 45);
    expect(listActiveFaults(worldOf(session)).map(({ fault }) => fault)).toEqual(['cut', 'cut']);
  });

  it('reconnects the remaining power cord if the other outlet has been taken', () => {
    const session = start('active-passive');
    inject(session, node1, 'power');
    session.submit({ type: 'disconnectCable', port: 'NODE2/psu1' });
    session.submit({ type: 'connectCable', cableKind: 'power', from: 'PDU-A/out1', to: 'NODE2/psu1' });
    repairAll(session);
    expect(listActiveFaults(worldOf(session))).toEqual([]);
  });
});
