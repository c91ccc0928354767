import { type ClusterViewModel, fullDisclosure, type GroupView, getClusterSnapshot } from '#cluster-view';
import type { World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { type AnswerTest, listAllAnswerTests, type QuestionSimulation } from '#exam';
import {
  buildLabFromDefinition,
  createStepRunner,
  formatTimeSpan,
  type ScenarioLab,
  type ScenarioStep,
  toQuestionSetup,
} from '#scenarios';
import { worldToScriptTarget } from '#session';
import { findNextAction, isCheck } from '../../src/app/study/questions/review/goal-steps.ts';
import { AFTERMATH_MS } from '../../src/app/study/questions/review/record-playback.ts';
import type { Contrasts } from '../../src/app/study/questions/review/select-contrast.ts';

/** The state after the answer or after one step of its test, and the number of outages since the decision. */
interface Checkpoint {
  readonly world: World;
  readonly outages: number;
}

/** Returns the incorrect answers that look different from the correct answer in the cluster view. */
export function listContrasts(simulation: QuestionSimulation): Contrasts {
  // Without a goal, the options are statements to verify, not decisions with different results.
  if (simulation.goal === undefined) return {};
  const built = buildLabFromDefinition(toQuestionSetup(simulation));
  if (!built.ok) throw new Error(built.error);
  const goal = simulation.goal as readonly ScenarioStep[];
  const run = (test: AnswerTest) => runAnswerTest(built.value, simulation.steps ?? [], test);
  const tests = listAllAnswerTests(simulation);
  const correctRuns = tests.filter(({ isRight }) => isRight).map(run);
  const entries = tests
    .filter(({ isRight }) => !isRight)
    .flatMap((test) => {
      const { checkpoints, aftermath } = run(test);
      const failed = checkpoints.at(-1);
      const place = findComparableCheckpoint(goal, checkpoints.length - 1);
      const expected = correctRuns.flatMap((correct) => correct.checkpoints[place] ?? []);
      if (failed === undefined || expected[0] === undefined) return [];
      // An answer that only lags behind, and has caught up when the playback ends, does not look different.
      if (expected.some((one) => looksAlike(one, failed) || looksAlike(one, aftermath))) return [];
      const group = findSubjectGroup(viewOf(expected[0]), viewOf(failed), goal);
      return [[test.options.join(' '), group]];
    });
  return Object.fromEntries(entries);
}

/** Runs an answer test until a step fails. The first checkpoint follows the answer, and one follows each test step. */
function runAnswerTest(lab: ScenarioLab, scenario: readonly unknown[], test: AnswerTest) {
  const target = worldToScriptTarget(lab.stage.world());
  let [outages, wasDown] = [0, false];
  const advanceTo: typeof target.advanceTo = (at) => {
    target.advanceTo(at);
    const isDown = countAllAffectedUsers(target.world()) > 0;
    if (isDown && !wasDown) outages += 1;
    wasDown = isDown;
  };
  const runStep = createStepRunner({ ...lab, stage: { ...target, advanceTo } });
  const passes = (steps: readonly unknown[]) => steps.every((step) => runStep(step as ScenarioStep) === null);
  passes(scenario);
  const checkpoints: Checkpoint[] = [];
  for (const steps of [test.actions, ...test.checks.map((step) => [step])]) {
    const hasPassed = passes(steps);
    checkpoints.push({ world: target.world(), outages });
    if (!hasPassed) break;
  }
  passes([{ wait: formatTimeSpan(AFTERMATH_MS) }]);
  return { checkpoints, aftermath: { world: target.world(), outages } };
}

/**
 * Returns the checkpoint of the correct answer to compare with a failure. A failed check is compared with the
 * same check. A rejected action is compared with the accepted one after that has had time to take effect.
 */
function findComparableCheckpoint(goal: readonly ScenarioStep[], failedAt: number): number {
  return isCheck(goal[failedAt - 1] ?? {}) ? failedAt : findNextAction(goal, failedAt);
}

const viewOf = ({ world }: Checkpoint): ClusterViewModel => getClusterSnapshot(world, fullDisclosure).model;

/** Two runs rarely take equally long, so timestamps do not count as a difference. */
const withoutTimes = (view: unknown): string =>
  JSON.stringify(view, (key, value) => (typeof value === 'number' && /^at$|At$/.test(key) ? 0 : value)) ?? '';

const looksAlike = (a: Checkpoint, b: Checkpoint): boolean =>
  a.outages === b.outages && withoutTimes(viewOf(a)) === withoutTimes(viewOf(b));

/** Selects the group to expand: preferably one that differs between the answers and that the goal names. */
function findSubjectGroup(
  correct: ClusterViewModel,
  incorrect: ClusterViewModel,
  goal: readonly ScenarioStep[],
): string | null {
  const goalText = JSON.stringify(goal);
  const isNamed = (group: GroupView) =>
    [group, ...group.resources].some(({ name }) => goalText.includes(JSON.stringify(name)));
  const groups = [...incorrect.groups, ...correct.groups];
  const differing = groups.filter(({ id }) => {
    const [a, b] = [correct, incorrect].map((view) => view.groups.find((group) => group.id === id));
    return withoutTimes(a) !== withoutTimes(b);
  });
  // The Cluster Group is listed first, and it is rarely the subject if another group differs too.
  return (differing.findLast(isNamed) ?? differing.at(-1) ?? groups.findLast(isNamed))?.name ?? null;
}
