import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { runScript, type Session } from '#session';
import { startVariant } from '../support/level-variants.ts';

const setKerberos = (requireKerberos: boolean): Command => ({
  type: 'setResourceProperties',
  resource: 'EVS1 Network Name',
  parameters: { networkName: 'EVS1', requireDns: true, requireKerberos },
});
const offline: Command = { type: 'offlineResource', resource: 'EVS1 Network Name' };
const online: Command = { type: 'onlineGroup', group: 'EVS1' };

/** Reconnects the missing cable, and then runs each command at the given minute. */
function play(variant: string, steps: readonly (readonly [minute: number, Command])[]): Session {
  const session = startVariant('47-failover-test', variant);
  const cables = session.level.reference.filter(({ command }) => command.type === 'connectCable');
  for (const [minute, command] of [...cables.map(({ command }) => [0, command] as const), ...steps]) {
    session.advanceTo(ms(minutes(minute)));
    expect(session.submit(command), command.type).toMatchObject({ ok: true });
  }
  runScript(session, [], session.level.setup.deadlineMs + 1);
  return session;
}

describe('the other repairs in level 47', () => {
  it('awards gold for creating a new object by turning Kerberos off and on again (O-10)', () => {
    const session = play('deleted', [
      [6, setKerberos(false)],
      [6, online],
      [9, offline],
      [10, setKerberos(true)],
      [10, online],
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold', unfixedCauses: [] });
  });

  it('restores access but does not complete the level if Kerberos stays off (O-1)', () => {
    const session = play('deleted', [
      [6, setKerberos(false)],
      [6, online],
    ]);
    const met = session
      .frame()
      .world.events.flatMap((event) => (event.type === 'objective.met' ? event.data.objective : []));
    expect(met).toEqual(['mail', 'resources', 'redundancy']);
    expect(session.report()).toMatchObject({ outcome: 'lost', unfixedCauses: ['deleted'] });
  });

  it('awards gold for restoring the auditing right with DomainPrep (O-35)', () => {
    const session = play('audit-right', [
      [5, { type: 'prepareDomain', node: 'NODE1' }],
      [16, online],
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold', unfixedCauses: [] });
  });
});
