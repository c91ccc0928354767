import { describe, expect, test } from 'vitest';
import type { Command, NlbCluster, NlbHost } from '#domain';
import { defaultPortRule, findNlbHostByName, getNlbHostState } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { isSeparator } from '#ui';
import { compareBrowserLocations } from '../../../../src/app/play/room/browser-access.ts';
import { browseFrontEnd, listWebSites } from '../../../../src/consoles/iis-manager/web-sites.ts';
import {
  buildControlPortsCommand,
  buildHostRuleCommand,
  getRuleReadOnlyReason,
  listCommonPortRules,
  listHostPortRules,
} from '../../../../src/consoles/nlb-manager/host-port-rules.ts';
import { getHostStatusReport } from '../../../../src/consoles/nlb-manager/host-status.ts';
import {
  buildAddNlbHostCommand,
  initialNlbWizardState,
} from '../../../../src/consoles/nlb-manager/nlb-form.ts';
import { buildNlbLogRows } from '../../../../src/consoles/nlb-manager/nlb-log.tsx';
import { buildClusterMenu, buildHostMenu } from '../../../../src/consoles/nlb-manager/nlb-menu.ts';
import { installedConsoles } from '../../../../src/consoles/shared/installed-consoles.ts';
import { getRouterArpEntry } from '../../../../src/consoles/switch-and-router/router-arp.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';

const web = { ...defaultPortRule, from: 80, to: 80, protocol: 'tcp' } as const;
const secure = { ...web, from: 443, to: 443, filtering: 'single' } as const;
const dns = { ...web, from: 53, to: 53, protocol: 'udp' } as const;
const closed = { ...web, from: 25, to: 25, filtering: 'disabled' } as const;
const host = (node: string, priority: number) => ({
  node,
  adapter: 'nic1',
  priority,
  initialState: 'started' as const,
});

/** Returns level 20 with both servers in an NLB cluster that has four port rules. */
function createNlbSession(): Session {
  const level = getBuiltInLevel('20-glass-doors');
  const session = createSession({ level, seed: 3 });
  session.advanceTo(ms(minutes(1)));
  const address = level.reference[0]?.command;
  if (address !== undefined) submitAccepted(session, address);
  submitAccepted(session, {
    type: 'createNlbCluster',
    name: 'mail.corp.example',
    address: '10.1.0.50',
    mask: '255.255.0.0',
    mode: 'unicast',
    rules: [web, secure, dns, closed],
    ...host('WEB1', 1),
  });
  submitAccepted(session, { type: 'addNlbHost', ...host('WEB2', 2) });
  return session;
}

const submitAccepted = (session: Session, command: Command) =>
  expect(session.submit(command)).toMatchObject({ ok: true });

function webTwo(session: Session): { readonly nlb: NlbCluster; readonly host: NlbHost } {
  const { world } = session.frame();
  const found = findNlbHostByName(world, 'WEB2');
  if (world.nlb === undefined || found === undefined) throw new Error('WEB2 is not an NLB host.');
  return { nlb: world.nlb, host: found };
}

function rulesOf(session: Session) {
  const { nlb, host: own } = webTwo(session);
  const [first, second, ...others] = listHostPortRules(nlb, own);
  if (first === undefined || second === undefined) throw new Error('no rules');
  return { first, second, others, own };
}

describe('host port rules in Network Load Balancing Manager', () => {
  test('default to Equal load and the host priority (B-14)', () => {
    const { first, second } = rulesOf(createNlbSession());
    expect(first.share).toEqual({ load: null, handlingPriority: 2 });
    expect(second.share).toEqual({ load: null, handlingPriority: 2 });
    expect(buildHostRuleCommand('WEB2', first, first.share)).toBeNull();
  });

  test('send only changed values and then display them', () => {
    const session = createNlbSession();
    const { first, second } = rulesOf(session);
    const load = buildHostRuleCommand('WEB2', first, { ...first.share, load: 20 });
    const priority = buildHostRuleCommand('WEB2', second, { ...second.share, handlingPriority: 1 });
    expect([load, priority]).toEqual([
      { type: 'setNlbHostPort', node: 'WEB2', port: 80, load: 20 },
      { type: 'setNlbHostPort', node: 'WEB2', port: 443, handlingPriority: 1 },
    ]);
    for (const command of [load, priority]) if (command !== null) submitAccepted(session, command);
    const after = rulesOf(session);
    expect([after.first.share.load, after.second.share.handlingPriority]).toEqual([20, 1]);
    const back = buildHostRuleCommand('WEB2', after.first, { ...after.first.share, load: null });
    expect(back).toEqual({ type: 'setNlbHostPort', node: 'WEB2', port: 80, load: null });
    if (back !== null) submitAccepted(session, back);
    expect(rulesOf(session).first.share.load).toBeNull();
  });

  test('explain why a rule has no editable per-host settings (B-9)', () => {
    const session = createNlbSession();
    const { first, second, others, own } = rulesOf(session);
    expect([first, second, ...others].map((row) => getRuleReadOnlyReason(own, row))).toEqual([
      null,
      null,
      'udpRule',
      'ruleDisabled',
    ]);
    submitAccepted(session, { type: 'setNlbPortRules', node: 'WEB2', rules: [secure, web] });
    const after = rulesOf(session);
    expect(after.first.rule).toEqual(secure);
    expect(getRuleReadOnlyReason(after.own, after.first)).toBe('ownRules');
  });

  test('can be drained, disabled and enabled, individually or together (B-26)', () => {
    const session = createNlbSession();
    const ports = () => {
      const { first, second } = rulesOf(session);
      return [first.ports, second.ports];
    };
    submitAccepted(session, buildControlPortsCommand('WEB2', 'drain', rulesOf(session).first));
    expect(ports()).toEqual(['draining', 'enabled']);
    submitAccepted(session, buildControlPortsCommand('WEB2', 'disable', null));
    expect(ports()).toEqual(['disabled', 'disabled']);
    submitAccepted(session, buildControlPortsCommand('WEB2', 'enable', null));
    expect(ports()).toEqual(['enabled', 'enabled']);
  });
});

test('Host Parameters retains the suspended state if the check box is selected (B-19)', () => {
  const { fields } = initialNlbWizardState(createNlbSession().frame().world, 'connect');
  expect(buildAddNlbHostCommand(fields)).not.toHaveProperty('retainSuspended');
  expect(buildAddNlbHostCommand({ ...fields, retainSuspended: true })).toMatchObject({
    retainSuspended: true,
  });
});

describe('NLB cluster', () => {
  test('applies a control command to every host that accepts it (B-24, B-25)', () => {
    const session = createNlbSession();
    const queriedHosts: string[] = [];
    const query = (command: Command) => session.query(command);
    const submit = (command: Command) => session.submit(command);
    const control = (action: string): boolean => {
      const menu = buildClusterMenu({
        world: session.frame().world,
        from: 'WEB1',
        commands: { query, submit, submitAndWarn: submit },
        t: (key) => key,
        openDialog: () => undefined,
        isShown: true,
        removeFromView: () => undefined,
        queryHosts: (nodes) => queriedHosts.push(...nodes),
      });
      const all = menu.flatMap((entry) => (isSeparator(entry) ? [] : (entry.children ?? [])));
      const chosen = all.find(({ id }) => id === action);
      if (chosen === undefined || isSeparator(chosen) || chosen.isDisabled === true) return false;
      chosen.onAction?.();
      return true;
    };
    const states = () =>
      session.frame().world.nlb?.hosts.map((host) => getNlbHostState(session.frame().world, host));
    submitAccepted(session, { type: 'controlNlbHost', node: 'WEB1', action: 'suspend' });
    expect(control('stop')).toBe(true);
    expect(states()).toEqual(['suspended', 'stopped']);
    expect(control('stop')).toBe(false);
    expect(control('resume')).toBe(true);
    expect(control('start')).toBe(true);
    expect(states()).toEqual(['started', 'started']);
    expect(control('query')).toBe(true);
    expect(queriedHosts).toEqual(['WEB1', 'WEB2']);
  });

  test("shows a port rule's state as mixed if the hosts differ (B-26)", () => {
    const session = createNlbSession();
    const states = () => {
      const { nlb } = webTwo(session);
      return listCommonPortRules(nlb, nlb.hosts).map(({ ports }) => ports);
    };
    submitAccepted(session, buildControlPortsCommand('WEB2', 'drain', rulesOf(session).first));
    expect(states().slice(0, 2)).toEqual(['mixed', 'enabled']);
    submitAccepted(session, buildControlPortsCommand('WEB1', 'drain', rulesOf(session).first));
    expect(states().slice(0, 2)).toEqual(['draining', 'enabled']);
  });

  test('supports additional addresses, and logs the removal of each host when deleted', () => {
    const session = createNlbSession();
    const more = { address: '10.1.0.60', mask: '255.255.0.0' };
    const twice: Command = { type: 'setNlbAddresses', moreAddresses: [more, more] };
    expect(session.query(twice)).toMatchObject({ reason: 'address.twice' });
    submitAccepted(session, { type: 'setNlbAddresses', moreAddresses: [more] });
    expect(webTwo(session).nlb.moreAddresses).toEqual([more]);
    submitAccepted(session, { type: 'setNlbAddresses', moreAddresses: [] });
    expect(webTwo(session).nlb).not.toHaveProperty('moreAddresses');
    submitAccepted(session, { type: 'deleteNlbCluster' });
    const { world } = session.frame();
    expect(world.nlb).toBeUndefined();
    expect(session.query({ type: 'deleteNlbCluster' })).toMatchObject({ reason: 'nlb.none' });
    const answer = { at: world.now, node: 'WEB1', status: 'converged', members: [] } as const;
    const logEntries = buildNlbLogRows(world, [answer]).map(({ about }) =>
      'type' in about ? about.type : about,
    );
    expect(logEntries.slice(0, 3)).toEqual([answer, 'nlb.hostRemoved', 'nlb.hostRemoved']);
    expect(logEntries.at(-1)).toBe('nlb.created');
  });
});

describe('partitioned NLB hosts (J-16)', () => {
  function createPartitionedSession(): Session {
    const session = createNlbSession();
    const target = { kind: 'network' as const, network: 'mail.corp.example', between: [['WEB1'], ['WEB2']] };
    expect(session.submit({ type: 'injectFault', fault: 'cut', target }, 'instructor').ok).toBe(true);
    session.advanceTo(ms(session.frame().world.now + minutes(1)));
    return session;
  }

  test('converge separately, and are unreachable from the other side', () => {
    const reportFrom = (session: Session, from: string) => {
      const { nlb, host: own } = webTwo(session);
      return getHostStatusReport(session.frame().world, nlb, own, from);
    };
    const healthy = createNlbSession();
    healthy.advanceTo(ms(minutes(2)));
    expect(reportFrom(healthy, 'WEB1')).toEqual({ status: 'converged', members: ['WEB1', 'WEB2'] });
    const session = createPartitionedSession();
    expect(reportFrom(session, 'WEB1')).toEqual({ status: 'unreachable', members: [] });
    for (const from of ['WEB2', 'NODE1'])
      expect(reportFrom(session, from)).toEqual({ status: 'converged', members: ['WEB2'] });
  });

  test('can be controlled only from their own side', () => {
    const session = createPartitionedSession();
    const submit = (command: Command) => session.submit(command);
    const findStop = (from: string) =>
      buildHostMenu(
        {
          world: session.frame().world,
          from,
          commands: { query: (command) => session.query(command), submit, submitAndWarn: submit },
          t: (key) => key,
          openDialog: () => undefined,
          isShown: true,
          removeFromView: () => undefined,
          queryHosts: () => undefined,
        },
        'WEB2',
      )
        .flatMap((entry) => (isSeparator(entry) ? [] : (entry.children ?? [])))
        .find(({ id }) => id === 'stop');
    expect(findStop('WEB1')).toMatchObject({ isDisabled: true, reason: 'reason.separated' });
    expect(findStop('WEB2')).toMatchObject({ isDisabled: false });
  });
});

describe('Outlook Web Access in the client access panel', () => {
  test('is listed by location only while the locations differ (J-7)', () => {
    const session = createNlbSession();
    const compare = () => {
      session.advanceTo(ms(session.frame().world.now + minutes(1)));
      return compareBrowserLocations(session.frame().world);
    };
    expect(compare()).toEqual([]);
    session.submit({ type: 'injectFault', fault: 'multicastArp', target: { kind: 'cluster' } }, 'instructor');
    expect(compare()).toEqual([
      { from: 'subnet', state: 'available' },
      { from: 'outside', state: 'unavailable' },
    ]);
    submitAccepted(session, { type: 'changeRouterArp', action: 'addStaticArp' });
    expect(compare()).toEqual([]);
  });
});

describe('the Switch and Router console', () => {
  test('becomes available in any level after a fault that requires it', () => {
    const session = createNlbSession();
    const installed = () => installedConsoles([], session.frame().world, 'WEB1');
    expect(installed()).toEqual([]);
    session.submit(
      { type: 'injectFault', fault: 'switchFlooding', target: { kind: 'cluster' } },
      'instructor',
    );
    expect(installed()).toContain('switch-and-router');
  });

  test('never reports a mismatch between two identical MAC addresses (J-7)', () => {
    const { nlb } = webTwo(createNlbSession());
    const entry = getRouterArpEntry({ ...nlb, mode: 'multicast', arpCaches: { outside: 'multicast' } });
    expect(entry).toEqual({ type: 'incomplete', macAddress: null, status: 'unresolved' });
  });

  test("compares the router's ARP entry with the cluster's MAC address (J-7, J-10)", () => {
    const session = createNlbSession();
    const entryAfter = (command: Command) => {
      submitAccepted(session, command);
      return getRouterArpEntry(webTwo(session).nlb);
    };
    expect(entryAfter({ type: 'setNlbMode', mode: 'multicast' })).toEqual({
      type: 'dynamic',
      macAddress: '02-bf-0a-01-00-32',
      status: 'outdated',
    });
    expect(entryAfter({ type: 'changeRouterArp', action: 'clearArp' }).type).toBe('incomplete');
    expect(entryAfter({ type: 'changeRouterArp', action: 'addStaticArp' })).toEqual({
      type: 'static',
      macAddress: '03-bf-0a-01-00-32',
      status: 'current',
    });
    expect(entryAfter({ type: 'setNlbMode', mode: 'unicast' }).status).toBe('outdated');
  });
});

describe('IIS Manager', () => {
  test.each([
    ['newOwaName', { kind: 'cluster' }, 'noWebSite', 'noWebSite'],
    ['backEndSsl', { kind: 'evs', evs: 'EVS1' }, 'sslRequired', 'sslRequired'],
    ['webHang', { kind: 'node', node: 'WEB2' }, 'opens', 'timeout'],
    ['multicastArp', { kind: 'cluster' }, 'opens', 'opens'],
  ] as const)(
    'browses each front-end server after the fault %s (I-45, J-27, J-36)',
    (fault, target, ...expected) => {
      const session = createNlbSession();
      expect(session.submit({ type: 'injectFault', fault, target }, 'instructor').ok).toBe(true);
      const results = ['WEB1', 'WEB2'].map((node) => browseFrontEnd(session.frame().world, node)[0]?.result);
      expect(results).toEqual(expected);
    },
  );

  test('lists a site only on its owner, with the host headers that are in effect (I-46)', () => {
    const session = createNlbSession();
    const sites = (node: string) => listWebSites(session.frame().world, node);
    submitAccepted(session, { type: 'setIisHostHeaders', node: 'NODE1', hostHeaders: ['owa.corp.example'] });
    expect(sites('NODE1')).toMatchObject([{ id: 'EVS1', hostHeaders: ['owa.corp.example'] }]);
    expect(sites('NODE2')).toEqual([]);
    session.advanceTo(ms(session.frame().world.now + minutes(16)));
    expect(sites('NODE1')).toMatchObject([{ id: 'EVS1', hostHeaders: [] }]);
  });
});
