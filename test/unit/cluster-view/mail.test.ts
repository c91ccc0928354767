import { expect, it } from 'vitest';
import { fullDisclosure, getLevelDisclosure, projectMail } from '#cluster-view';
import type { World } from '#domain';
import { countAllAffectedUsers, isInboundMailDelayed, listScoredEvss } from '#domain/selectors';
import { hours, ms } from '#kernel';
import { createSession, instantiateLevel, runScript } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listWorlds } from '../../properties/cluster-view-checks.ts';

const start = (id: string) => createSession({ level: getBuiltInLevel(id), seed: 1 });

function listSolutionWorlds(id: string): readonly World[] {
  const run = start(id);
  runScript(run, instantiateLevel(getBuiltInLevel(id), 1).reference, run.level.setup.deadlineMs);
  return [...listWorlds(run)];
}

it('follows the weekly mail pattern, without counting nightly maintenance', () => {
  // The level has 800 users and starts on Monday at 09:30.
  const { world } = start('07-three-and-one').frame();
  const after = (count: number) => projectMail({ ...world, now: ms(hours(count)) }, fullDisclosure);
  expect(after(0)).toEqual({ state: 'flowing', messages: 4000 });
  expect([after(17)?.messages, after(5 * 24)?.messages]).toEqual([160, 160]);
});

it('builds up a queue during a failover, and delivers it afterward', () => {
  const worlds = listSolutionWorlds('00-first-five-minutes');
  const outage = worlds.filter((world) => countAllAffectedUsers(world) > 0);
  const mail = outage.map((world) => projectMail(world, fullDisclosure));
  const lengths = mail.map((one) => (one?.state === 'queued' ? one.messages : Number.NaN));
  expect(lengths).not.toContain(Number.NaN);
  expect(lengths).toEqual(lengths.toSorted((a, b) => a - b));
  expect(lengths.at(-1)).toBeGreaterThan(lengths[0] ?? 0);
  expect(worlds.slice(-1).map((world) => projectMail(world, fullDisclosure)?.state)).toEqual(['flowing']);
});

it('agrees with the client list about queued mail', () => {
  const states = listSolutionWorlds('19-four-ways-in').map((world) => ({
    isListed: listScoredEvss(world).some(({ id }) => isInboundMailDelayed(world, id)),
    isQueued: projectMail(world, fullDisclosure)?.state === 'queued',
  }));
  expect(states.some(({ isListed }) => isListed)).toBe(true);
  expect(states.filter(({ isListed, isQueued }) => isListed !== isQueued)).toEqual([]);
});

it('shows nothing in an unmonitored level', () => {
  const run = start('07-three-and-one');
  const disclosure = getLevelDisclosure({ ...run.level, monitoring: 'none' }, false);
  expect(projectMail(run.frame().world, disclosure)).toBeNull();
});
