import { examSchema, questionFileSchema, syllabusSchema } from '#exam';
import { coursePlanSchema, lessonStepSchema } from '../../src/classroom/course-plan.ts';
import { learningModuleSchema } from '../../src/courseware/learning-path/module-schema.ts';
import { levelSchema } from '../../src/levels/level-schema.ts';
import { faultyRunsSchema, solutionSchema } from '../../src/levels/script-schema.ts';
import { taskSchema } from '../../src/levels/tasks/task-schema.ts';
import { levelTextSchema } from '../../src/levels/text-schema.ts';
import { scenarioFileSchema } from '../../src/scenarios/scenario-schema.ts';
import { renderKeyTables } from './key-tables.ts';
import type { GeneratedPage } from './markdown.ts';

/** The pages that list the keys of each file format, by file name. */
export const keyPages: Readonly<Record<string, GeneratedPage>> = {
  'level-keys': {
    title: 'Level keys',
    source: 'the schemas in src/levels',
    introduction:
      'For examples and for how the keys interact, see [Level format](../../authors/level-format.md).',
    renderBody: () => renderKeyTables({ 'level.yaml': levelSchema }),
  },
  'script-keys': {
    title: 'Solution and faulty run keys',
    source: 'src/levels/script-schema.ts',
    introduction: 'For examples, see [Writing a level](../../authors/levels.md#reference-solution).',
    renderBody: () => renderKeyTables({ 'solution.yaml': solutionSchema, 'blunders.yaml': faultyRunsSchema }),
  },
  'text-keys': {
    title: 'Level text keys',
    source: 'src/levels/text-schema.ts',
    introduction: 'For the writing guidelines, see [Writing a level](../../authors/levels.md#level-text).',
    renderBody: () => renderKeyTables({ 'text.en.yaml and text.de.yaml': levelTextSchema }),
  },
  'task-keys': {
    title: 'Performance task keys',
    source: 'src/levels/tasks/task-schema.ts',
    introduction: 'For instructions, see [Writing a performance task](../../authors/performance-tasks.md).',
    renderBody: () => renderKeyTables({ 'Task file': taskSchema }),
  },
  'question-keys': {
    title: 'Question and exam keys',
    source: 'the schemas in src/exam',
    introduction: 'For examples, see [Writing questions and exams](../../authors/questions.md).',
    renderBody: () =>
      renderKeyTables({
        'Question file': questionFileSchema,
        'Exam file': examSchema,
        'Objectives file': syllabusSchema,
      }),
  },
  'module-keys': {
    title: 'Module keys',
    source: 'src/courseware/learning-path/module-schema.ts',
    introduction: 'For instructions, see [Writing a module](../../authors/modules.md).',
    renderBody: () => renderKeyTables({ 'Module file': learningModuleSchema }),
  },
  'plan-keys': {
    title: 'Course plan and lesson plan keys',
    source: 'src/classroom/course-plan.ts',
    introduction: 'For examples, see [Course plans and lesson plans](../../instructors/plans.md).',
    renderBody: () => renderKeyTables({ 'Lesson step': lessonStepSchema, 'Course plan': coursePlanSchema }),
  },
  'scenario-keys': {
    title: 'Scenario keys',
    source: 'the schemas in src/scenarios',
    introduction: 'For an example, see [Test scenarios](../../authors/scenarios.md).',
    renderBody: () => renderKeyTables({ 'Scenario file': scenarioFileSchema }),
  },
};
