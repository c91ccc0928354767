import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { findClosestMistake, runScript, type Session } from '#session';
import { listFaultsDueForTicket } from '../../src/app/game/pager/tickets.ts';
import { startVariant } from '../support/level-variants.ts';

const LEVEL = '50-webmail-tickets';

/** Runs the commands after seven minutes instead of the reference repair, and then reconnects the cable. */
function play(variant: string, commands: readonly Command[]): Session {
  const session = startVariant(LEVEL, variant);
  const { reference, setup } = session.level;
  session.advanceTo(ms(minutes(7)));
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
  runScript(
    session,
    reference.filter(({ command }) => command.type === 'connectCable'),
    setup.deadlineMs + 1,
  );
  return session;
}

const revealMacAddress = (node: string): Command => ({
  type: 'setRegistryValue',
  node,
  key: 'SYSTEM\\CurrentControlSet\\Services\\WLBS\\Parameters',
  name: 'MaskSourceMAC',
  valueType: 'REG_DWORD',
  data: '0',
});

const listMetObjectives = (session: Session) =>
  session.report().objectives.flatMap(({ id, metAtMs }) => (metAtMs === null ? [] : id));

describe('level 50', () => {
  it.each([
    ['new-name', 'uses-iis-manager'],
    ['back-end-ssl', 'enables-forms-logon'],
    ['multicast', 'switches-to-unicast'],
    ['flooding', 'unmasks-mac-address'],
    ['web-hangs', 'restarts-front-ends'],
  ])('meets no objective in %s without a repair, and recognizes the mistake %s', (variant, mistake) => {
    const idle = play(variant, []);
    expect(listMetObjectives(idle)).toEqual([]);
    expect(findClosestMistake(idle)).toBeNull();

    const session = startVariant(LEVEL, variant);
    const { tempting, setup } = session.level;
    runScript(session, tempting?.find(({ id }) => id === mistake)?.script ?? [], setup.deadlineMs + 1);
    expect(findClosestMistake(session)).toBe(mistake);
    expect(session.report().medal).not.toBe('gold');
  });

  it('awards gold for a hub instead of a VLAN, if the hosts reveal their MAC address (J-3)', () => {
    const hub: Command = { type: 'plugNlbHosts', into: 'hub' };
    expect(play('flooding', [hub]).report().outcome).toBe('lost');
    const session = play('flooding', [hub, ...['WEB1', 'WEB2'].map(revealMacAddress)]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('accepts IGMP multicast, but counts the downtime from the new MAC address (J-10)', () => {
    const session = play('flooding', [
      { type: 'setNlbMode', mode: 'igmp' },
      { type: 'changeRouterArp', action: 'addStaticArp' },
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'bronze', unfixedCauses: [] });
  });

  it('awards gold for restarting IIS on the unresponsive host (J-27)', () => {
    const session = play('web-hangs', [{ type: 'restartIis', node: 'WEB2' }]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it.each([
    [0, 30_000, 1],
    [10_000, 30_000, 0],
    [10_000, 90_000, 1],
  ])('for a fault at %i ms that is repaired %i ms later, sends %i tickets', (start, at, count) => {
    const session = startVariant(LEVEL, 'web-hangs');
    session.advanceTo(ms(at));
    session.submit({ type: 'restartIis', node: 'WEB2' });
    session.advanceTo(ms(minutes(3)));
    const { events, now } = session.frame().world;
    const later = events.map((event) => ({ ...event, at: ms(event.at + start) }));
    expect(listFaultsDueForTicket(later, now)).toHaveLength(count);
  });

  it('reports no automatic recovery after a move that cannot fix the SSL setting', () => {
    const { causes } = play('back-end-ssl', [{ type: 'moveGroup', group: 'EVS1', to: 'NODE2' }]).report();
    expect(causes.map(({ kind }) => kind)).toContain('ownAction');
    expect(causes.map(({ kind }) => kind)).not.toContain('failover');
  });

  it('does not accept stopping the unresponsive host as a repair (J-27)', () => {
    const session = play('web-hangs', [{ type: 'controlNlbHost', node: 'WEB2', action: 'stop' }]);
    expect(session.report()).toMatchObject({ outcome: 'lost', unfixedCauses: ['web-hangs'] });
  });

  it('does not count the flooding as fixed while both hosts restart', () => {
    const restarts = ['WEB1', 'WEB2'].map((node): Command => ({ type: 'restartComputer', node }));
    expect(listMetObjectives(play('flooding', restarts))).toEqual([]);
  });
});
