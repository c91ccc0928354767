import { beforeAll, describe, expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import type { Command } from '#domain';
import { buildClusterLog, listWindowsEvents } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { initialShellState, planCommandLine } from '#prompt';
import { createSession, runScript, type Session } from '#session';
import { listPagerMessages } from '../../src/app/game/pager/pager-messages.ts';
import { getClusterSnapshot, getLevelDisclosure } from '../../src/cluster-view/index.ts';
import { buildRackViewModel } from '../../src/rack/model/build-view-model.ts';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';

const OVERNIGHT = '66-overnight-work';
const CHANGES = '67-unfinished-changes';
const ROLES = ['operator', 'technician', 'lead'] as const;
const COMMANDS = ['ipconfig /all', 'ping 10.1.0.10', 'cluster node', 'cluster group', 'cluster netint'];

type Role = (typeof ROLES)[number];
type Observation = Readonly<Record<Role, string>> & { readonly causes: readonly string[] };

/** Starts every combination of root causes. All use one seed, so that random timing cannot distinguish them. */
function startCombinations(levelId: string): readonly Session[] {
  const level = getBuiltInLevel(levelId);
  const { twists = [], setup } = level;
  const roots = setup.causes?.filter(({ role }) => role === 'root').map((cause) => cause.for) ?? [];
  let combinations: (typeof twists)[] = [[]];
  for (const pool of twists) {
    const variants = pool.from.filter(({ id }, index) => index === 0 || roots.includes(id));
    combinations = combinations.flatMap((pools) =>
      variants.map((variant) => [...pools, { ...pool, from: [variant] }]),
    );
  }
  return combinations.map((pools) => createSession({ level: { ...level, twists: pools }, seed: 1 }));
}

/** Serializes a view without its internal IDs, which no screen shows. */
const serialize = (view: unknown): string =>
  JSON.stringify(view, (key, value) => (key === 'id' ? undefined : value));

/**
 * Returns the data behind each role's screens after the tickets have arrived and before anyone has changed
 * anything, and the root causes. Logs and command output stand in for the consoles.
 */
function observe(session: Session): Observation {
  session.advanceTo(ms(minutes(3)));
  const { level } = session;
  const { world } = session.frame();
  const pager = { tickets: level.texts['en']?.tickets, monitoring: level.monitoring };
  const roots = level.setup.causes?.filter(({ role }) => role === 'root') ?? [];
  return {
    operator: serialize(
      ['NODE1', 'NODE2'].map((node) => [
        listWindowsEvents(world, node),
        buildClusterLog(world, node).lines.map(({ at, type, params }) => [at, type, params]),
        COMMANDS.map((line) => planCommandLine(world, initialShellState(node), line).outcome([], world)),
      ]),
    ),
    technician: serialize(buildRackViewModel(world, new Map(), false)),
    lead: serialize([
      listPagerMessages(world, translateEnglish, pager),
      getClusterSnapshot(world, getLevelDisclosure(level, false)),
    ]),
    causes: roots.map(({ kind, components }) => serialize([kind, components])),
  };
}

describe.each([
  [OVERNIGHT, 8],
  [CHANGES, 16],
])('the evidence in %s', (id, count) => {
  let runs: readonly Observation[] = [];
  beforeAll(() => {
    runs = startCombinations(id).map(observe);
  });

  /** For each root cause of each run, whether every run that looks the same to these roles also has it. */
  const listCertainties = (roles: readonly Role[]): readonly boolean[] =>
    runs.flatMap((run) => {
      const alike = runs.filter((other) => roles.every((role) => other[role] === run[role]));
      return run.causes.map((cause) => alike.every(({ causes }) => causes.includes(cause)));
    });

  it.each(ROLES)('never determines a cause for the %s alone', (role) => {
    expect(listCertainties([role])).not.toContain(true);
  });

  it.each(ROLES)('leaves some causes open without the %s', (role) => {
    expect(listCertainties(ROLES.filter((other) => other !== role))).toContain(false);
  });

  it('distinguishes all variants for the whole team', () => {
    expect(new Set(runs.map((run) => ROLES.map((role) => run[role]).join())).size).toBe(count);
  });
});

it.each([
  ['cable-10pm', 22, /10 to 11 PM: Cables rerouted at ports 1 to 8/],
  ['cable-1am', 1, /1 to 2 AM: Cables rerouted at ports 1 to 8/],
  ['cable-4am', 4, /4 to 5 AM: Cables rerouted at ports 9 to 16/],
  ['port-10pm', 22, /10 to 11 PM:[^.]* switch ports 9 to 16/],
  ['port-1am', 1, /1 to 2 AM:[^.]* switch ports 1 to 8/],
  ['port-4am', 4, /4 to 5 AM:[^.]* switch ports 1 to 8/],
  ['card-10pm', 22, /10 to 11 PM: Network adapter/],
  ['card-4am', 4, /4 to 5 AM: Network adapter/],
])('the link fails during the matching job of the work log in the variant %s', (variant, hour, job) => {
  const session = startVariant(OVERNIGHT, variant);
  const { at } =
    listWindowsEvents(session.frame().world, 'NODE2').findLast(({ eventId }) => eventId === 4202) ??
    expect.fail();
  const startHour = 7.5;
  expect(Math.floor(24 + startHour + at / minutes(60)) % 24).toBe(hour);
  expect(observe(session).lead).toMatch(job);
});

describe(`the verdict in ${CHANGES}`, () => {
  const start = (cabling: string) => startVariant(CHANGES, cabling, 'node1-old-subnet');

  it('is silver if the network works over the switch that the ticket rules out', () => {
    const session = start('node1-old-switch');
    runScript(session, start('node2-new-switch').level.reference, session.level.setup.deadlineMs + 1);
    expect(session.report()).toMatchObject({ medal: 'silver', unfixedCauses: ['node1-old-switch'] });
  });

  it('stays gold if the trainee also configures the new cluster network', () => {
    const session = start('node1-old-switch');
    const commands: readonly Command[] = [
      ...session.level.reference.map(({ command }) => command),
      { type: 'setNetworkProperties', network: 'Private (1)', role: 'internal' },
      { type: 'setNetworkPriority', networks: ['Private (1)', 'Public'] },
    ];
    for (const [index, command] of commands.entries()) {
      session.advanceTo(ms(minutes(index + 2)));
      expect(session.submit(command)).toMatchObject({ ok: true });
    }
    runScript(session, [], session.level.setup.deadlineMs + 1);
    expect(session.report().medal).toBe('gold');
  });
});
