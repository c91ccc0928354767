import { isSimulatedQuestion, listAllAnswerTests, type QuestionDefinition } from '#exam';
import { err, ok, type Result } from '#kernel';
import type { LevelError, SourceLocator } from '#levels';
import {
  buildLabFromDefinition,
  createScenarioRunner,
  parseScenarios,
  type ScenarioResult,
  toQuestionSetup,
} from '#scenarios';

/** The simulator's result for one possible answer, and whether the answer key accepts that answer. */
export interface AnswerOutcome {
  readonly item: string;
  /** Null if the question's own setup fails. */
  readonly option: string | null;
  readonly isRight: boolean;
  readonly failure: ScenarioResult['failure'];
}

/** Simulates every possible answer. Fails if the question is malformed. */
export function simulateAnswers(
  item: QuestionDefinition,
  locate: SourceLocator,
  createFormatter?: Parameters<typeof createScenarioRunner>[2],
): Result<readonly AnswerOutcome[], readonly LevelError[]> {
  if (!isSimulatedQuestion(item)) return ok([]);
  const { id, kind, cites, given, steps = [] } = item;
  const tests = listAllAnswerTests(item);
  const cases = tests.map((test, index) => ({
    id: `${id}/${index}`,
    cites,
    given,
    steps: [...steps, ...test.actions, ...test.checks],
  }));
  const parsed = parseScenarios({ cases }, locate);
  if (!parsed.ok) return err(parsed.error);
  const room = buildLabFromDefinition(toQuestionSetup(item));
  const run = createScenarioRunner(
    room,
    parsed.value[0]?.steps.slice(0, steps.length) ?? [],
    createFormatter,
  );
  const outcomes: AnswerOutcome[] = [];
  for (const [index, scenario] of parsed.value.entries()) {
    const { failure } = run(scenario);
    if (failure !== null && failure.step <= steps.length)
      return ok([{ item: id, option: null, isRight: true, failure }]);
    const { options = [], isRight = false } = tests[index] ?? {};
    const option = options.join(kind === 'match' ? ' with ' : ', ');
    outcomes.push({ item: id, option, isRight, failure });
  }
  return ok(outcomes);
}

export const contradictsKey = ({ isRight, failure }: AnswerOutcome): boolean =>
  isRight !== (failure === null);

/** Returns the outcomes that contradict the answer key. Fails if the question is malformed. */
export function findAnswerKeyErrors(
  item: QuestionDefinition,
  locate: SourceLocator,
  createFormatter?: Parameters<typeof createScenarioRunner>[2],
): Result<readonly AnswerOutcome[], readonly LevelError[]> {
  const outcomes = simulateAnswers(item, locate, createFormatter);
  return outcomes.ok ? ok(outcomes.value.filter(contradictsKey)) : outcomes;
}

export function formatKeyError({ item, option, isRight, failure }: AnswerOutcome): string {
  if (option === null)
    return `${item}: The setup failed at ${JSON.stringify(failure?.wanted)}. Actual result: ${failure?.was}`;
  if (!isRight)
    return `${item}, option ${option}: This option is marked as incorrect, but it passes in the simulator.`;
  return `${item}, option ${option}: This option is marked as correct, but ${JSON.stringify(failure?.wanted)} failed. Actual result: ${failure?.was}`;
}
