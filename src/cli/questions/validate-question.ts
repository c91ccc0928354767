import type { QuestionDefinition, QuestionKind } from '#exam';
import { err, ok, type Result } from '#kernel';
import type { LevelError, SourceLocator } from '#levels';
import { buildLabFromDefinition, parseScenarios, runScenario, type ScenarioResult } from '#scenarios';
import { toQuestionSetup } from './question-setup.ts';

/** A mismatch between a question's answer key and the simulator. */
export interface AnswerKeyError {
  readonly item: string;
  /** Null if the question's own setup fails. */
  readonly option: string | null;
  readonly isRight: boolean;
  readonly failure: ScenarioResult['failure'];
}

/** One possible answer, its simulation steps, and whether the answer key expects them to succeed. */
interface Trial {
  readonly option: string;
  readonly steps: readonly unknown[];
  readonly isRight: boolean;
}

function permutations<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, place) =>
    permutations(list.toSpliced(place, 1)).map((rest) => [first, ...rest]),
  );
}

const trialsByKind: Readonly<Record<QuestionKind, (item: QuestionDefinition) => readonly Trial[]>> = {
  single: choiceTrials,
  multiple: choiceTrials,
  hotArea: choiceTrials,
  /** Tries every order. The listed order must reach the goal, and all others must fail. */
  sequence: ({ options, goal = [] }) =>
    permutations(options).map((order) => ({
      option: order.map(({ id }) => id).join(', '),
      steps: [...order.flatMap((option) => option.do ?? []), ...goal],
      isRight: order.every((option, place) => option === options[place]),
    })),
  /** An option's checks must pass after its own actions and fail after those of every other option. */
  match: ({ options }) =>
    options.flatMap((option) =>
      options.map((partner) => ({
        option: `${option.id} with ${partner.id}`,
        steps: [...(option.do ?? []), ...(partner.holds ?? [])],
        isRight: option === partner,
      })),
    ),
};

function choiceTrials({ options, goal = [] }: QuestionDefinition): readonly Trial[] {
  return options.map(({ id, right, holds = [], do: actions }) => ({
    option: id,
    steps: actions === undefined ? holds : [...actions, ...goal],
    isRight: right === true,
  }));
}

/** Simulates every possible answer and returns the answer key errors. Fails if the question is malformed. */
export function findAnswerKeyErrors(
  item: QuestionDefinition,
  locate: SourceLocator,
): Result<readonly AnswerKeyError[], readonly LevelError[]> {
  const { id, kind, cites, given, steps = [] } = item;
  const trials = trialsByKind[kind](item);
  const cases = trials.map((trial, index) => ({
    id: `${id}/${index}`,
    cites,
    given,
    steps: [...steps, ...trial.steps],
  }));
  const parsed = parseScenarios({ cases }, locate);
  if (!parsed.ok) return err(parsed.error);
  const room = buildLabFromDefinition(toQuestionSetup(item));
  const keyErrors = parsed.value.flatMap((scenario, index): readonly AnswerKeyError[] => {
    const { failure } = runScenario(scenario, room);
    if (failure !== null && failure.step <= steps.length)
      return [{ item: id, option: null, isRight: false, failure }];
    const { option = '', isRight = false } = trials[index] ?? {};
    return (failure === null) === isRight ? [] : [{ item: id, option, isRight, failure }];
  });
  return ok(keyErrors);
}
