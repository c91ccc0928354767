// Laws 13 to 16: what a task states, tests and advises is what the verdict checks.
import type { Command, World } from '#domain';
import { FAULT_EFFECT_MS, findCableAtPort, isShift, rows } from '#domain/selectors';
import { exhaust, minutes, seconds } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  analyzeRunStepwise,
  canPlanHelp,
  createSession,
  followHelp,
  getReferenceRun,
  instantiateLevel,
  listTests,
  type Session,
} from '#session';
import { listBreach } from './broken-rules.ts';
import { type LawCheck, type Outcome, play } from './check-laws.ts';
import { findTargets } from './insertions.ts';
import { listCords } from './plan-changes.ts';
import { listQuietMoments, type PausedRun } from './quiet-moments.ts';
import { unplug } from './weakness-targets.ts';

const STEP_MS = minutes(3);
const isGold = (run: Session): boolean => run.report().medal === 'gold';

/** Law 13. `checkHandoverLaws` changes the values of the plan. */
function* breakRules(reference: Session, moments: readonly PausedRun[]): Generator<Outcome> {
  for (const constraint of reference.frame().world.goal.constraints)
    for (const moment of moments) {
      const [commands, run] = [listBreach(moment.world, constraint), moment.copy()];
      if (commands.length === 0 || !run.act(STEP_MS, ...commands)) continue;
      const finished = run.finish();
      yield [13, `break ${constraint.kind}`, finished, !isGold(finished)];
      break;
    }
}

/** Law 14. A preparation is required if the test cannot be passed without it. It is made as the test begins. */
function* delayPreparations(reference: Session): Generator<Outcome> {
  const { world } = reference.frame();
  const script = reference.level.reference;
  // Where intervening is the lesson, a step can be part of the recovery instead of a preparation.
  const lessons = getReferenceRun(reference)?.failedTests.map(({ fault }) => fault) ?? [];
  const tests = listTests(world);
  const interrupts = ({ at }: { readonly at: number }) =>
    world.ledger.entries.some(({ from }) => at <= from && from <= at + FAULT_EFFECT_MS);
  // A shift's routine task prepares for nothing. Only its last failure tests the repairs, unless it is latent.
  for (const { fault, at } of isShift(world.goal) ? tests.slice(-1).filter(interrupts) : tests) {
    const index = reference.log().findLastIndex((entry) => entry.at < at);
    const step = script[index];
    if (step === undefined || lessons.includes(fault)) continue;
    if (isShift(world.goal) && step.for === undefined) continue;
    const untilFault = fault.replace('fault:', '');
    const { outcome, objectives } = play(reference, script.toSpliced(index, 1)).frame().world.goal;
    const isPassed = objectives.some(
      ({ predicate, metAt }) => 'fault' in predicate && predicate.fault === untilFault && metAt !== null,
    );
    if (isPassed || outcome === 'won') continue;
    const run = play(reference, script.with(index, { ...step, untilFault, waitMs: 0 }));
    // A test that waits for its preparation never begins.
    if (listTests(run.frame().world).some((one) => one.fault === fault))
      yield [14, `delay step ${index + 1} until ${untilFault}`, run, !isGold(run)];
  }
}

/** Law 15. */
function* followHelpFromStart(reference: Session): Generator<Outcome> {
  const start = createSession(reference);
  if (!canPlanHelp(start)) return;
  const { session, retreats } = followHelp(start);
  const findings = exhaust(analyzeRunStepwise(session)).findings.filter(({ rank }) => rank !== 'note');
  yield [15, 'followHelp', session, isGold(session) && retreats.length + findings.length === 0];
}

/** Lists interruptions that the next command ends. */
function listInterruptions(world: World): Readonly<Record<string, readonly (readonly Command[])[]>> {
  const { owner: node } = findTargets(world);
  const cable = findCableAtPort(world, `${node}/nic1`);
  const peer = [cable?.from, cable?.to].flatMap((port) => (port && world.entities.port[port]?.device) ?? []);
  const lanSwitch = rows(world, 'device').find(({ id, name }) => peer.includes(id) && name !== node);
  const connection = { type: 'setConnectionEnabled', node, adapter: 'nic1' } as const;
  return {
    restartSwitch: unplug(world, listCords(world, lanSwitch)),
    replugCable: unplug(world, cable === undefined ? [] : [cable.from]),
    disableConnection: [[{ ...connection, enabled: false }], [{ ...connection, enabled: true }]],
  };
}

/** Law 16. An interruption that costs gold if it lasts a few seconds also costs it with the clock stopped. */
function* interruptInNoTime([moment]: readonly PausedRun[]): Generator<Outcome> {
  if (moment === undefined) return;
  for (const [name, [begin = [], end = []]] of Object.entries(listInterruptions(moment.world))) {
    const [stopped, paced] = [0, seconds(10)].map((gapMs) => {
      const run = moment.copy();
      const isDone = begin.length > 0 && run.act(0, ...begin) && run.wait(gapMs) && run.act(0, ...end);
      return isDone && run.wait(STEP_MS) ? run.finish() : undefined;
    });
    if (stopped && paced) yield [16, name, stopped, !isGold(stopped) || isGold(paced)];
  }
}

/** Checks laws 13 to 16 on one seed by varying the reference solution. */
export function* checkTaskLaws(template: CompiledLevel, seed: number): Generator<LawCheck> {
  const level = instantiateLevel(template, seed);
  const reference = play({ level, seed }, level.reference);
  const moments = listQuietMoments(reference);
  const groups = [
    breakRules(reference, moments),
    delayPreparations(reference),
    followHelpFromStart(reference),
    interruptInNoTime(moments),
  ];
  for (const group of groups)
    for (const [law, variation, run, isObeyed] of group)
      yield { law, seed, variation, isObeyed, report: run.report() };
}
