import { describe, expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import { getConditionProgress } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import {
  explainsExcessDowntime,
  findClosestMistake,
  findFutileMove,
  findManualRecoveries,
  findMistakes,
  findVersionMismatch,
  runScript,
  type Session,
} from '#session';
import { listPagerMessages } from '../../src/app/game/pager/pager-messages.ts';
import { formatReportLines } from '../../src/cli/report-text.ts';
import { startVariant } from '../support/level-variants.ts';

const ROLLOUT = '46-roll-out-service-pack';
const FAILOVER_TEST = '47-failover-test';

/** Plays a common mistake, or the reference solution if none is given. */
function play(level: string, variant: string, mistake?: string): Session {
  const session = startVariant(level, variant);
  const { tempting, reference, setup } = session.level;
  runScript(session, tempting?.find(({ id }) => id === mistake)?.script ?? reference, setup.deadlineMs);
  return session;
}

describe('the debrief of level 46', () => {
  it.each([
    'stops-after-one-node',
    'cancels-setup',
    'raises-the-failover-threshold',
    'moves-without-upgrading',
    'updates-the-active-node',
  ])('recognizes the mistake %s', (mistake) =>
    expect(findClosestMistake(play(ROLLOUT, 'node1-active', mistake))).toBe(mistake),
  );

  it('marks no mistake in a run without any action', () => {
    const session = startVariant(ROLLOUT, 'node1-active');
    runScript(session, [], session.level.setup.deadlineMs);
    expect(findClosestMistake(session)).toBeNull();
  });

  it('names the version mismatch that prevented the failover (Y-20)', () => {
    const { world } = play(ROLLOUT, 'node1-active', 'stops-after-one-node').frame();
    expect(findVersionMismatch(world)).toMatchObject({ group: 'EVS1', node: 'NODE2' });
  });

  it('meets the availability target and reports no lapse for the reference solution', () => {
    const session = play(ROLLOUT, 'node1-active');
    expect(session.report()).toMatchObject({ medal: 'gold', slaBand: 0 });
    expect(findClosestMistake(session)).toBeNull();
    expect(findVersionMismatch(session.frame().world)).toBeUndefined();
    expect(findFutileMove(session.frame().world)).toBeUndefined();
  });
});

it('announces the restart after Exchange service pack Setup', () => {
  const messages = listPagerMessages(play(ROLLOUT, 'node1-active').frame().world, translateEnglish);
  expect(messages.find(({ title }) => title.includes('Exchange service pack'))?.body).toBe(
    'NODE2 is restarting. Wait until it is back up before you continue.',
  );
});

describe.each(['deleted', 'disabled', 'audit-right'])('the %s variant of level 47', (variant) => {
  it('reports a move to the other node as manual and futile', () => {
    const session = startVariant(FAILOVER_TEST, variant);
    session.advanceTo(ms(minutes(5)));
    const { node, group } = session.frame().world.entities;
    const owner = Object.values(group).find(({ name }) => name === 'EVS1')?.owner;
    const to = Object.values(node).find(({ id }) => id !== owner)?.name ?? '';
    expect(session.submit({ type: 'moveGroup', group: 'EVS1', to })).toMatchObject({ ok: true });
    session.advanceTo(ms(minutes(30)));
    expect(findFutileMove(session.frame().world)).toMatchObject({ at: minutes(5), group: 'EVS1', node: to });
    const manual = [...findManualRecoveries(session, session.report().causes).values()];
    expect(manual.map(({ command }) => command.type)).toEqual(['moveGroup']);
    expect(formatReportLines(session.report(), session).join()).toContain('Manual recovery attempt');
  });

  it('does not report the moves of a node restart as moves by the trainee', () => {
    const session = startVariant(FAILOVER_TEST, variant);
    session.advanceTo(ms(minutes(5)));
    const { node, group } = session.frame().world.entities;
    const owner = Object.values(group).find(({ name }) => name === 'EVS1')?.owner;
    const name = Object.values(node).find(({ id }) => id === owner)?.name ?? '';
    expect(session.submit({ type: 'restartComputer', node: name })).toMatchObject({ ok: true });
    session.advanceTo(ms(minutes(30)));
    expect(findFutileMove(session.frame().world)).toBeUndefined();
  });

  it('is resolved only after the whole group is online', () => {
    const { world } = play(FAILOVER_TEST, variant).frame();
    const online = world.events.findLast(({ type }) => type === 'group.online');
    expect(world.goal.wrapUpFrom).toBe(online?.at);
    expect(findFutileMove(world)).toBeUndefined();
  });
});

it('blames a reset during chkdsk, whose failover does not meet the test objective (H-10)', () => {
  const session = startVariant('48-shared-disk', 'dirty');
  const { reference, setup } = session.level;
  session.advanceTo(ms(minutes(7)));
  session.submit({ type: 'holdPowerButton', device: 'NODE1' });
  session.advanceTo(ms(minutes(8)));
  session.submit({ type: 'pressPowerButton', device: 'NODE1' });
  for (const { command } of reference) if (command.type !== 'moveGroup') session.submit(command);
  runScript(session, [], setup.deadlineMs);
  expect(session.report().objectives.at(-1)).toEqual({ id: 'test', metAtMs: null });
  const [mistake, ...others] = findMistakes(session);
  expect(mistake).toMatchObject({ command: { type: 'holdPowerButton' }, together: [{ at: minutes(8) }] });
  expect(others).toEqual([]);
  expect(explainsExcessDowntime(mistake, session.report())).toBe(true);
  expect(explainsExcessDowntime(undefined, session.report())).toBe(false);
});

it('counts no progress for a group that is online on the wrong node', () => {
  const { world } = play('48-shared-disk', 'signature').frame();
  const progressOn = (node: string) =>
    getConditionProgress(world, { kind: 'groupOnline', group: 'EVS1', on: [node] });
  expect(progressOn('NODE1').done).toBe(0);
  expect(progressOn('NODE2').done).toBeGreaterThan(1);
});
