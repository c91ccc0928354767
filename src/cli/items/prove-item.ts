import type { Item, ItemKind } from '#exam';
import { err, ok, type Result } from '#kernel';
import type { LevelError, Locate } from '#levels';
import { type CaseResult, openRoom, parseScenarios, runCase } from '#scenarios';
import { roomOf } from './room-of.ts';

/** A mismatch between a question's answer key and the simulator. */
export interface KeyFault {
  readonly item: string;
  /** Null if the question's own setup fails. */
  readonly option: string | null;
  readonly isRight: boolean;
  readonly failure: CaseResult['failure'];
}

/** One possible answer, its simulation steps, and whether the answer key expects them to succeed. */
interface Trial {
  readonly option: string;
  readonly steps: readonly unknown[];
  readonly isRight: boolean;
}

function ordersOf<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, place) => ordersOf(list.toSpliced(place, 1)).map((rest) => [first, ...rest]));
}

const trialsOf: Readonly<Record<ItemKind, (item: Item) => readonly Trial[]>> = {
  single: choices,
  multiple: choices,
  hotArea: choices,
  /** Only the listed order must reach the goal. */
  sequence: ({ options, goal = [] }) =>
    ordersOf(options).map((order) => ({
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

function choices({ options, goal = [] }: Item): readonly Trial[] {
  return options.map(({ id, right, holds = [], do: deeds }) => ({
    option: id,
    steps: deeds === undefined ? holds : [...deeds, ...goal],
    isRight: right === true,
  }));
}

/** Simulates every possible answer and returns the answer key errors. Fails if the question is malformed. */
export function proveItem(item: Item, locate: Locate): Result<readonly KeyFault[], readonly LevelError[]> {
  const { id, kind, cites, given, steps = [] } = item;
  const trials = trialsOf[kind](item);
  const cases = trials.map((trial, index) => ({
    id: `${id}/${index}`,
    cites,
    given,
    steps: [...steps, ...trial.steps],
  }));
  const parsed = parseScenarios({ cases }, locate);
  if (!parsed.ok) return err(parsed.error);
  const room = openRoom(roomOf(item));
  const faults = parsed.value.flatMap((scenario, index): readonly KeyFault[] => {
    const { failure } = runCase(scenario, room);
    if (failure !== null && failure.step <= steps.length)
      return [{ item: id, option: null, isRight: false, failure }];
    const { option = '', isRight = false } = trials[index] ?? {};
    return (failure === null) === isRight ? [] : [{ item: id, option, isRight, failure }];
  });
  return ok(faults);
}
