import { describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot } from '#cluster-view';
import { translateEnglish } from '#courseware/translate';
import type { Command, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { hours, minutes, ms, seconds } from '#kernel';
import { createClusterLevel, createSession } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { listDiskRows } from '../../../src/consoles/disk-management/disk-rows.ts';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../../support/database-lab.ts';
import { buildGivenWorld } from '../../support/given-world.ts';

const start = buildDatabaseWorld({ users: 200 });

const listRiskEvents = ({ events }: World) =>
  events.filter(({ at, type }) => at >= start.now && type.startsWith('risk.'));

describe('the event history', () => {
  it('announces restored redundancy only if it lasts', () => {
    const [pause, resume] = [
      { type: 'pauseNode', node: 'B' },
      { type: 'resumeNode', node: 'B' },
    ] as const;
    const lab = new DatabaseLab(start).run(pause, resume).wait(500).run(pause).wait(minutes(1));
    expect(listRiskEvents(lab.world)).toMatchObject([{ type: 'risk.began', data: { reasons: 'node' } }]);
    lab.run(resume).wait(seconds(10));
    expect(listRiskEvents(lab.world).map(({ type }) => type)).toEqual(['risk.began', 'risk.ended']);
  });

  it('does not page about redundancy while the votes of a restarting node are adjusted', () => {
    const nodes = ['A', 'B', 'C'].map((name) => ({ name }));
    const session = createSession({
      level: createClusterLevel({ generation: 'current', nodes }, 'sandbox.own-1'),
      seed: 1,
    });
    session.submit({ type: 'pauseNode', node: 'C' }, 'trainee:1');
    session.submit({ type: 'restartComputer', node: 'C' }, 'trainee:1');
    for (const at of [seconds(5), minutes(1)]) {
      session.advanceTo(ms(at));
      const titles = listPagerMessages(session.frame().world, translateEnglish).map(({ title }) => title);
      expect(titles.join()).not.toMatch(/Service at risk|Redundancy restored/);
    }
  });

  it('distinguishes a missing NLB host from a missing standby node', () => {
    const evs = [{ name: 'EVS1', owner: 'A' }];
    const { world } = new DatabaseLab(
      buildGivenWorld({ nodes: ['A', 'B'], evs, nlb: { hosts: ['H1', 'H2'] } }),
    )
      .run({ type: 'shutDownComputer', node: 'H2' })
      .wait(minutes(5));
    const bodies = listPagerMessages(world, translateEnglish).map(({ body }) => body);
    expect(bodies).toContain('A single failure could cause an outage. Reason: no spare NLB host.');
  });
});

describe('a mailbox move', () => {
  const target = { ...mailboxStore, store: 'Second' };
  const move: Command = {
    type: 'moveMailboxes',
    ...mailboxStore,
    toServer: target.server,
    toStorageGroup: target.storageGroup,
    toStore: target.store,
    skipCorrupt: 0,
  };
  const lab = new DatabaseLab(start).run(
    { type: 'createMailboxStore', ...target, database: 'E:\\Exchsrvr\\MDBDATA\\second.edb' },
    { type: 'mountStore', ...target },
  );
  lab.attempt(move);
  const moving = lab.wait(seconds(1)).world;

  it('is not shown as an undetected failure', () => {
    expect(Object.values(moving.ledger.open)).toMatchObject([{ moving: true }]);
    expect(getClusterSnapshot(moving, fullDisclosure).activity).toMatchObject({ isStuck: false });
  });

  it('is reported as incomplete if mailboxes stay behind', () => {
    const { world } = new DatabaseLab(moving).wait(hours(2));
    const messages = listPagerMessages(world, (key, { moved, mailboxes }) => `${key} ${moved}/${mailboxes}`);
    const report = messages.findLast(({ title }) => /job\.finished|partialMove/.test(title));
    expect(report).toMatchObject({
      tone: 'warning',
      body: expect.stringMatching(/partialMove.body 198\/200/),
    });
  });
});

it('the cluster view does not show a restarted owner as its own challenger (Q-15)', () => {
  const { world } = new DatabaseLab(buildGivenWorld({ nodes: ['A'] }))
    .run({ type: 'injectFault', fault: 'serviceCrash', target: { kind: 'node', node: 'A' } })
    .wait(seconds(68));
  const { model, activity } = getClusterSnapshot(world, fullDisclosure);
  expect([model.quorum?.challenge?.stage, activity?.code]).toEqual(['contested', 'forming']);
});

it('Disk Management reports a reservation only if another node has the disk (Q-23)', () => {
  const barOn = (world: World, name: string) => {
    const node = findNodeByName(world, name);
    return node && listDiskRows(world, node).at(-1)?.bar;
  };
  expect(barOn(start, 'B')).toEqual({ kind: 'unknown' });
  const { world } = new DatabaseLab(start).run({ type: 'offlineGroup', group: 'EVS1' }).wait(minutes(5));
  for (const name of ['A', 'B']) expect(barOn(world, name)).toEqual({ kind: 'unknown', cause: 'offline' });
});
