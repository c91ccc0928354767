import { describe, expect, it } from 'vitest';
import { fullDisclosure, hasVisibleChange } from '#cluster-view';
import { allFacts, checkQuestion, type LocatedQuestion } from '#courseware';
import { simulateScreen } from '../../src/app/study/learn/screen-simulation.ts';
import type { LearningModule, ModuleScreen } from '../../src/courseware/learning-path/module-schema.ts';
import { readLearningModules } from '../../src/courseware/learning-path/read-modules.ts';
import { findVariationProblems } from '../../src/courseware/questions/quality/question-checks.ts';

/** Converts a screen to an exam question without text, so that the same validation applies to its key. */
function toExamQuestion(module: LearningModule, screen: ModuleScreen): readonly LocatedQuestion[] {
  if (screen.question === undefined) return [];
  const { steps = [], options, text: _text, explanation: _explanation, ...rest } = screen.question;
  const item = {
    ...rest,
    id: `${module.id}-${screen.id}`,
    kind: 'single' as const,
    objective: module.id,
    given: screen.given ?? module.given,
    steps: [...(screen.before ?? []), ...steps],
    options,
    text: {},
  };
  return [{ item, locate: () => ({ file: item.id, line: 1, column: 1 }) }];
}

const modules = readLearningModules();
const questions = modules.flatMap((module) =>
  [...module.introduction, ...module.check].flatMap((screen) => toExamQuestion(module, screen)),
);

describe('the answer keys of the learning path', () => {
  it.each(questions)('$item.id holds in the simulator and in every variation', (question) => {
    const checked = checkQuestion(question, 'active', { keysOnly: true });
    expect(checked.ok ? checked.value.keyErrors : checked.error).toEqual([]);
    expect(findVariationProblems(question)).toEqual([]);
    expect(question.item.cites.filter((id) => allFacts[id] === undefined)).toEqual([]);
  });
});

it.each(modules)('every prediction in $id changes something in the cluster view', (module) => {
  const unchanged = module.introduction.filter((screen) => {
    const { session, playAnswer } = simulateScreen(module, screen);
    const { world } = session.frame();
    return screen.question && !playAnswer().some((later) => hasVisibleChange(world, later, fullDisclosure));
  });
  expect(unchanged.map(({ id }) => id)).toEqual([]);
});
