import { beforeAll, expect, it } from 'vitest';
import {
  type Command,
  type FaultKind,
  hasWeakness,
  listAddedWeaknesses,
  type WeaknessId,
  weaknessIds,
} from '#domain';
import { countAllAffectedUsers, isWrappingUp, rows } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { minutes, ms } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  followHelp,
  listActiveFaults,
  listReferenceDesigns,
  runScript,
  type Session,
} from '#session';
import { sandboxTemplateIds } from '../../../src/app/platform/routes/sandbox-ids.ts';
import { describeDirections } from '../../../src/app/play/coach/directions.ts';
import { findPlace } from '../../../src/app/play/coach/find-place.ts';
import { injectFaults } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { planWeaknessChange } from '../../../src/authoring/laws/weakness-changes.ts';
import { WorkBudget } from '../../../src/session/counterfactual/work-budget.ts';
import { Trial } from '../../../src/session/help/trial.ts';
import { tryRepair } from '../../../src/session/help/try-repairs.ts';
import { toWeaknessProblem } from '../../../src/session/repairs/problems.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { isFullSweep } from '../../support/sample.ts';
import { listOffersByKind, wait, worldOf } from '../../support/sandbox-lab.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

/** Follows Help, and returns the commands for which it could give no directions. */
function repair(session: Session): readonly Command[] {
  const unexplained: Command[] = [];
  followHelp(session, {
    untilMs: worldOf(session).now + minutes(24 * 60),
    onStep(step) {
      if (step.kind === 'act' && describeDirections(worldOf(session), step.command) === null)
        unexplained.push(step.command);
    },
  });
  return unexplained;
}

const templates = sandboxTemplateIds
  .filter((id) => id !== 'eight-nodes' || isFullSweep())
  .map(createTemplateSession);
const faults = new Map<FaultKind, Session>();
for (const start of templates.toReversed())
  for (const kind of listOffersByKind(worldOf(start)).keys()) faults.set(kind, start);

// Without an ASR backup, a node must be built again, which is a lab of its own.
faults.delete('systemDisk');

it.each([...faults])('Help repairs the fault %s in a sandbox, and restores service', (kind, start) => {
  const session = start.fork(ms(0));
  injectFaults(session, listOffersByKind(worldOf(session)).get(kind) ?? expect.fail());
  wait(session, minutes(10));
  expect(repair(session)).toEqual([]);
  expect([listActiveFaults(worldOf(session)), countAllAffectedUsers(worldOf(session))]).toEqual([[], 0]);
});

function startDesign(): Session {
  const challenge = getBuiltInLevel('60-design-for-maintenance');
  const built = buildDesign(challenge, listReferenceDesigns(challenge)[0]?.design ?? expect.fail());
  const session = createSession({ level: built.ok ? built.value : expect.fail(), seed: DESIGN_SEED });
  for (const { name: group } of rows(worldOf(session), 'evs'))
    session.submit({ type: 'setGroupProperties', group, antiAffinityClasses: ['Exchange'] });
  return session;
}

/** Plays a level up to its wrap-up. */
function solve(id: string): Session {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  followHelp(session, { isEnough: () => isWrappingUp(worldOf(session)) });
  return session;
}

const levelIds = ['19-four-ways-in', '70-patch-with-a-drain', '51-cable-the-cluster', '73-quarantined-node'];
const starts = [
  ...templates,
  ...levelIds.map((id) => createSession({ level: getBuiltInLevel(id), seed: 1 })),
  startDesign(),
  solve('65-tripped-breaker'),
];

const otherChanges: Partial<Record<WeaknessId, readonly Command[]>> = {
  powerFeedLost: [{ type: 'disconnectCable', port: 'ARRAY1/psu2' }],
  teamDissolved: [{ type: 'dissolveTeam', node: 'NODE1', adapter: 'nic1' }],
};

/** Introduces a weakness in the first run that allows it. */
function introduce(kind: Exclude<WeaknessId, 'planDeviation'>) {
  for (const start of starts) {
    const session = start.fork(worldOf(start).now);
    const [planned] = planWeaknessChange(worldOf(session), kind);
    // Server Core has no console in which to dissolve a team.
    if (otherChanges[kind]?.some((command) => findPlace(worldOf(session), command) === null)) continue;
    const commands = otherChanges[kind] ?? planned;
    for (const command of commands)
      if (session.submit(command).ok) wait(session, minutes(command.type.includes('Exchange') ? 60 : 3));
    const added = listAddedWeaknesses(worldOf(start), worldOf(session)).find(
      ({ weakness }) => weakness === kind,
    );
    if (added !== undefined) return { session, added };
  }
  return expect.fail('No run allows this weakness.');
}

it.each(weaknessIds.filter((kind) => kind !== 'planDeviation'))(
  'the weakness %s has a repair with directions',
  (kind) => {
    const { session, added } = introduce(kind);
    const trial = Trial.start(session, new WorkBudget());
    expect(tryRepair(trial, toWeaknessProblem(added))).toBe(true);
    expect(hasWeakness(trial.world, added)).toBe(false);
    expect(describeDirections(worldOf(session), trial.steps[0]?.command ?? expect.fail())).not.toBeNull();
  },
);

it.each([
  ['04-first-virtual-server', { group: 'Cluster Group' }, 'changeResourceGroup'],
  [
    '54-install-exchange',
    { resourceType: 'Generic Service', parameters: { serviceName: 'MSDTC' } },
    'deleteResource',
  ],
])('in %s, Help corrects a resource that was created with %j', (id, mistake, correction) => {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  const commands = session.level.reference.map(({ command }) => command);
  const first = commands.findIndex(({ type }) => type === 'createResource');
  for (const command of [...commands.slice(0, first), { ...commands[first], ...mistake } as Command])
    expect(session.submit(command).ok).toBe(true);
  expect(repair(session)).toEqual([]);
  expect(session.log().map(({ command }) => command.type)).toContain(correction);
  expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
});

it.each(['13-majority-over-two-sites', '25-the-one-that-stays'])(
  'in %s, Help deletes the former quorum disk after it has failed, instead of having it repaired',
  (id) => {
    const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
    const { reference } = session.level;
    const beforeCleanup = reference.findIndex(({ command }) => command.type === 'offlineResource');
    runScript(session, reference.slice(0, beforeCleanup), minutes(100));
    expect(repair(session)).toEqual([]);
    expect(session.log().map(({ command }) => command.type)).not.toContain('callTechnician');
    expect(session.report().outcome).toBe('won');
  },
);
