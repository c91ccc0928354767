import { describe, expect, test } from 'vitest';
import type { Command, NlbHost, NlbPortAction } from '#domain';
import {
  defaultPortRule,
  failedOwaConnectionFraction,
  getNlbPhase,
  hostsForPort,
  nlbHostStatus,
  trafficSharesForPort,
} from '#domain/selectors';
import { minutes, ms, seconds } from '#kernel';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const host = (node: string, priority: number, initialState: NlbHost['initialState'] = 'started') => ({
  node,
  adapter: 'nic1',
  priority,
  initialState,
});
const cluster = {
  type: 'createNlbCluster' as const,
  name: 'mail.corp.example',
  address: '10.1.0.50',
  mask: '255.255.0.0',
  mode: 'unicast' as const,
  rules: [defaultPortRule],
  ...host('WEB1', 1),
};

/** Starts level 20 and assigns WEB2 its IP address. */
function room(): Session {
  const level = getBuiltInLevel('20-glass-doors');
  const session = createSession({ level, seed: 3 });
  session.advanceTo(ms(minutes(1)));
  const first = level.reference[0]?.command;
  if (first === undefined || !session.submit(first).ok)
    throw new Error('Failed to assign an address to WEB2.');
  return session;
}

const expectAccepted = (session: Session, command: Command) =>
  expect(session.submit(command, 'script')).toMatchObject({ ok: true });
const expectRejected = (session: Session, command: Command, reason: string) =>
  expect(session.query(command)).toMatchObject({ ok: false, reason });
const advanceBy = (session: Session, time: number) => session.advanceTo(ms(session.frame().world.now + time));
const states = (session: Session) => {
  const { world } = session.frame();
  const { nlb } = world;
  return nlb?.hosts.map((one) => nlbHostStatus(world, nlb, one)) ?? [];
};
const share = (session: Session) => failedOwaConnectionFraction(session.frame().world);

/** Returns a converged NLB cluster that contains both servers. */
function balanced(): Session {
  const session = room();
  expectAccepted(session, cluster);
  expectAccepted(session, { type: 'addNlbHost', ...host('WEB2', 2) });
  advanceBy(session, seconds(6));
  expect(states(session)).toEqual(['converged', 'converged']);
  return session;
}

describe('network load balancing', () => {
  test('a new host starts handling traffic after convergence (B-8)', () => {
    const session = room();
    expectAccepted(session, cluster);
    expect([states(session), share(session)]).toEqual([['converging'], { lost: 1, of: 1 }]);
    advanceBy(session, seconds(5));
    expect([states(session), share(session)]).toEqual([['converged'], { lost: 0, of: 1 }]);
  });

  test('a failed host is dropped after five missed heartbeats and its traffic is redistributed in about eight seconds (B-3, B-4, B-10)', () => {
    const session = balanced();
    expectAccepted(session, { type: 'holdPowerButton', device: 'WEB1' });
    expect([states(session)[0], share(session)]).toEqual(['unreachable', { lost: 1, of: 2 }]);
    advanceBy(session, 4_900);
    expect(getNlbPhase(session.frame().world)).toBe('missing');
    advanceBy(session, 200);
    expect([getNlbPhase(session.frame().world), share(session)]).toEqual(['converging', { lost: 1, of: 2 }]);
    advanceBy(session, seconds(3));
    expect(share(session)).toEqual({ lost: 0, of: 1 });
  });

  test('a link outage shorter than five heartbeats does not trigger convergence', () => {
    const session = balanced();
    expectAccepted(session, { type: 'disconnectCable', port: 'WEB2/nic1' });
    advanceBy(session, seconds(2));
    expectAccepted(session, { type: 'connectCable', cableKind: 'lan', from: 'WEB2/nic1', to: 'LAN-SW1/5' });
    advanceBy(session, seconds(4));
    expect([getNlbPhase(session.frame().world), share(session)]).toEqual(['converged', { lost: 0, of: 2 }]);
  });

  test('stop drops connections immediately, whereas drainstop lets them finish (B-23, B-24)', () => {
    const stopped = balanced();
    expectAccepted(stopped, { type: 'controlNlbHost', node: 'WEB1', action: 'stop' });
    expect(share(stopped)).toEqual({ lost: 1, of: 2 });
    const drained = balanced();
    expectAccepted(drained, { type: 'controlNlbHost', node: 'WEB1', action: 'drainstop' });
    expect([states(drained)[0], share(drained)]).toEqual(['draining', { lost: 0, of: 2 }]);
    advanceBy(drained, minutes(2));
    expect([states(drained)[0], share(drained)]).toEqual(['stopped', { lost: 0, of: 1 }]);
  });

  test('a suspended host accepts only Resume, which leaves it stopped (B-25)', () => {
    const session = balanced();
    expectAccepted(session, { type: 'controlNlbHost', node: 'WEB2', action: 'suspend' });
    expectRejected(session, { type: 'controlNlbHost', node: 'WEB2', action: 'start' }, 'nlb.suspended');
    expectAccepted(session, { type: 'controlNlbHost', node: 'WEB2', action: 'resume' });
    expect(states(session)[1]).toBe('stopped');
    expectRejected(session, { type: 'controlNlbHost', node: 'WEB2', action: 'resume' }, 'nlb.notSuspended');
    expectAccepted(session, { type: 'controlNlbHost', node: 'WEB2', action: 'start' });
  });

  test('a host returns to its initial state when Windows starts (B-19)', () => {
    const session = room();
    expectAccepted(session, cluster);
    expectAccepted(session, { type: 'addNlbHost', ...host('WEB2', 2, 'stopped') });
    expect(states(session)[1]).toBe('stopped');
    expectAccepted(session, { type: 'controlNlbHost', node: 'WEB2', action: 'start' });
    advanceBy(session, seconds(6));
    expect(states(session)[1]).toBe('converged');
    expectAccepted(session, { type: 'restartComputer', node: 'WEB2' });
    advanceBy(session, minutes(20));
    expect(states(session)[1]).toBe('stopped');
  });

  test('port rules determine which hosts handle a port (B-12, B-14)', () => {
    const session = balanced();
    const httpsHosts = () => {
      const { nlb } = session.frame().world;
      return nlb === undefined ? [] : hostsForPort(nlb, 443).map((node) => node.replace(/^node:/, ''));
    };
    expect(httpsHosts()).toEqual(['WEB1', 'WEB2']);
    const web = { ...defaultPortRule, from: 443, to: 443, protocol: 'tcp' as const };
    const rules = (filtering: 'multiple' | 'single' | 'disabled') => ({
      type: 'setNlbPortRules' as const,
      rules: [{ ...web, filtering }],
    });
    expectAccepted(session, rules('single'));
    expect(httpsHosts()).toEqual(['WEB1']);
    expectAccepted(session, rules('disabled'));
    expect(httpsHosts()).toEqual([]);
    expectAccepted(session, { type: 'setNlbPortRules', rules: [{ ...web, from: 25, to: 25 }] });
    expect(httpsHosts()).toEqual(['WEB1']);
  });

  test('invalid configurations are rejected with a specific reason (L-58, L-59, B-11, B-16)', () => {
    const session = room();
    expectRejected(session, { ...cluster, name: 'mail' }, 'nlb.nameNotFull');
    expectRejected(session, { ...cluster, address: '10.1.0.51' }, 'address.taken');
    expectRejected(session, { ...cluster, address: '172.16.0.50' }, 'nlb.otherSubnet');
    expectRejected(session, { ...cluster, adapter: 'nic2' }, 'nlb.noStaticAddress');
    expectRejected(session, { ...cluster, priority: 33 }, 'nlb.priorityRange');
    expectRejected(session, { ...cluster, node: 'NODE1' }, 'nlb.clusterMember');
    expectRejected(session, { ...cluster, rules: [defaultPortRule, defaultPortRule] }, 'nlb.rulesOverlap');
    expectRejected(session, { ...cluster, rules: [{ ...defaultPortRule, to: 70_000 }] }, 'nlb.portRange');
    expectRejected(
      session,
      { ...cluster, rules: [{ ...defaultPortRule, affinity: 'none' }] },
      'nlb.affinityForUdp',
    );
    expectAccepted(session, cluster);
    expectRejected(session, cluster, 'nlb.exists');
    expectRejected(session, { type: 'addNlbHost', ...host('WEB2', 1) }, 'nlb.priorityTaken');
    expectRejected(session, { type: 'addNlbHost', ...host('WEB1', 2) }, 'nlb.alreadyHost');
    expectRejected(session, { type: 'addNode', node: 'WEB1', password: 'Heart-8eat' }, 'nlb.onThisComputer');
  });

  test('load weights apply to multiple-host rules and handling priorities to single-host rules (B-13, B-14)', () => {
    const session = balanced();
    const rule = { ...defaultPortRule, from: 443, to: 443, protocol: 'tcp' as const };
    const weights = () => {
      const { nlb } = session.frame().world;
      return nlb === undefined ? [] : trafficSharesForPort(nlb, 443).map(({ weight }) => weight);
    };
    expectAccepted(session, { type: 'setNlbPortRules', rules: [rule] });
    expectAccepted(session, { type: 'setNlbHostPort', node: 'WEB1', port: 443, load: 25 });
    expect(weights()).toEqual([25, 50]);
    expect(share(session)).toEqual({ lost: 0, of: 75 });
    expectAccepted(session, { type: 'setNlbHostPort', node: 'WEB1', port: 443, load: 0 });
    expect(weights()).toEqual([1]);
    expectAccepted(session, { type: 'setNlbHostPort', node: 'WEB1', port: 443, load: null });
    expect(weights()).toEqual([1, 1]);
    expectRejected(session, { type: 'setNlbHostPort', node: 'WEB1', port: 443, load: 101 }, 'nlb.loadRange');
    expectRejected(session, { type: 'setNlbHostPort', node: 'WEB1', port: 80, load: 1 }, 'nlb.noRule');
    expectAccepted(session, { type: 'setNlbPortRules', rules: [{ ...rule, filtering: 'single' }] });
    expectAccepted(session, { type: 'setNlbHostPort', node: 'WEB1', port: 443, handlingPriority: 9 });
    expect(session.frame().world.nlb?.map).toHaveLength(2);
    const { nlb } = session.frame().world;
    expect(nlb === undefined ? [] : hostsForPort(nlb, 443)).toEqual(['node:WEB2']);
    expectRejected(
      session,
      { type: 'setNlbHostPort', node: 'WEB2', port: 443, handlingPriority: 9 },
      'nlb.priorityTaken',
    );
  });

  test('mismatched port rules prevent convergence and leave the traffic distribution unchanged (B-9)', () => {
    const session = balanced();
    expectAccepted(session, { type: 'setNlbPortRules', node: 'WEB2', rules: [] });
    advanceBy(session, minutes(5));
    expect([states(session), share(session)]).toEqual([['converging', 'misconfigured'], { lost: 0, of: 2 }]);
    expectAccepted(session, { type: 'setNlbPortRules', node: 'WEB2', rules: [defaultPortRule] });
    advanceBy(session, seconds(6));
    expect(states(session)).toEqual(['converged', 'converged']);
  });

  test("a host's ports can be drained and enabled per rule (B-26)", () => {
    const session = balanced();
    const port = (action: NlbPortAction, at: number | 'all') =>
      ({ type: 'controlNlbPort', node: 'WEB1', action, port: at }) as const;
    expectRejected(session, port('enable', 443), 'nlb.alreadySo');
    expectAccepted(session, port('drain', 443));
    expect(share(session)).toEqual({ lost: 0, of: 1 });
    expectAccepted(session, port('enable', 'all'));
    expect(share(session)).toEqual({ lost: 0, of: 2 });
  });

  test('a host with a hung web service keeps receiving traffic, which fails until Windows restarts (B-21)', () => {
    const session = balanced();
    expectAccepted(session, {
      type: 'injectFault',
      fault: 'webHang',
      target: { kind: 'node', node: 'WEB1' },
    });
    advanceBy(session, minutes(5));
    expect([states(session)[0], share(session)]).toEqual(['converged', { lost: 1, of: 2 }]);
    expectAccepted(session, { type: 'restartComputer', node: 'WEB1' });
    advanceBy(session, minutes(20));
    expect([states(session)[0], share(session)]).toEqual(['converged', { lost: 0, of: 2 }]);
  });

  test('deleting the last host deletes the cluster', () => {
    const session = balanced();
    expectAccepted(session, { type: 'deleteNlbHost', node: 'WEB1' });
    advanceBy(session, seconds(6));
    expect(states(session)).toEqual(['converged']);
    expectAccepted(session, { type: 'deleteNlbHost', node: 'WEB2' });
    expect(session.frame().world.nlb).toBeUndefined();
    expectRejected(session, { type: 'deleteNlbHost', node: 'WEB2' }, 'nlb.none');
  });
});
