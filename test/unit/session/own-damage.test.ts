import { describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { isFixUnconfirmed, listUnfixedCauses } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, readRiskIndicator } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

/** Submits each batch of commands while the clock is paused, and waits six minutes before and after it. */
function play(levelId: string, ...batches: readonly (readonly Command[])[]): World {
  const session = createSession({ level: getBuiltInLevel(levelId), seed: 1 });
  for (const batch of [[], ...batches]) {
    for (const command of batch) expect(session.submit(command), command.type).toMatchObject({ ok: true });
    session.advanceTo(ms(session.frame().world.now + minutes(6)));
  }
  return session.frame().world;
}

const isRootFixUnconfirmed = (world: World) =>
  listUnfixedCauses(world).flatMap((cause) => (cause.role === 'root' ? isFixUnconfirmed(world, cause) : []));

describe('an outage that the trainee causes during a case', () => {
  const useIgmp: Command = { type: 'setNlbMode', mode: 'igmp' };

  it('reports a peak that is at least the number of users with which it began', () => {
    const { events } = play('50-webmail-tickets', [
      useIgmp,
      { type: 'changeRouterArp', action: 'addStaticArp' },
    ]);
    const [lost, restored] = ['users.lost', 'users.restored'].map((kind) =>
      events.findLast(({ type }) => type === kind),
    );
    expect(lost?.data).toMatchObject({ users: 300 });
    expect(restored?.data).toMatchObject({ users: 300 });
  });

  it('leaves the fix of a cause unconfirmed, which an untouched cause is not', () => {
    expect(isRootFixUnconfirmed(play('50-webmail-tickets', [useIgmp]))).toEqual([true]);
    expect(isRootFixUnconfirmed(play('50-webmail-tickets'))).toEqual([false]);
  });

  it('also hides a fix if the same users were already down', () => {
    const rule = { protocol: 'tcp', filtering: 'disabled', affinity: 'single', from: 443, to: 443 } as const;
    const world = play('32-every-second-click', [
      { type: 'setNlbPortRules', rules: [rule] },
      { type: 'onlineResource', resource: 'Exchange HTTP Virtual Server Instance - (EVS1)' },
    ]);
    expect(isRootFixUnconfirmed(world)).toEqual([true]);
    expect(isRootFixUnconfirmed(play('32-every-second-click'))).toEqual([false]);
  });
});

it('the risk indicator tells a missing NLB host from a missing node', () => {
  const world = play('50-webmail-tickets', [{ type: 'controlNlbHost', node: 'WEB2', action: 'stop' }]);
  const { fixable } = readRiskIndicator(world, 'full', null);
  expect(fixable).toContain('frontEnd');
  expect(fixable).not.toContain('node');
});
