import { readFileSync } from 'node:fs';
import { join, parse as parsePath } from 'node:path';
import { parse } from 'yaml';
import { listFolderEntries, productRoot, readLearningModules } from '#courseware';
import { type Exam, examSchema, syllabusSchema } from '#exam';
import { sandboxTemplateIds } from '../../src/app/platform/routes/sandbox-ids.ts';
import sandbox from '../../src/i18n/locales/en/sandbox.json' with { type: 'json' };
import { code, type GeneratedPage, joinBlocks, table } from './markdown.ts';

const OBJECTIVES_FILE = 'objectives.yaml';

const listFiles = (folder: string) => listFolderEntries(join(productRoot, folder));
const readYaml = (...path: readonly string[]) => parse(readFileSync(join(productRoot, ...path), 'utf8'));

type Modules = ReturnType<typeof readLearningModules>;

function renderModules(modules: Modules): string {
  const rows = modules.map(({ id, title, labs }, index) => [
    String(index + 1),
    code(id),
    title.en,
    labs.map((lab) => lab.slice(0, 2)).join(', '),
  ]);
  return table(['Module', 'ID', 'Title', 'Levels'], rows);
}

interface PlanFile {
  readonly title: { readonly en: string };
  readonly activities: readonly { readonly introduction?: string; readonly exam?: string }[];
}

function renderPlans(modules: Modules): string {
  const moduleIds = modules.map(({ id }) => id);
  const rows = listFiles('courses').map((file) => {
    const { title, activities }: PlanFile = readYaml('courses', file);
    const introduced = activities.flatMap(({ introduction: id }) => (id ? [moduleIds.indexOf(id) + 1] : []));
    const exams = activities.flatMap(({ exam }) => (exam ? [code(exam)] : []));
    return [code(parsePath(file).name), title.en, introduced.join(', '), exams.join(', ')];
  });
  return table(['ID', 'Title', 'Module introductions', 'Exam'], rows);
}

function renderExams(): string {
  const count = ({ tasks }: Exam, kind: 'items' | 'cases' | 'performanceTasks' | 'rooms') =>
    tasks.reduce((sum, task) => sum + (task[kind] ?? 0), 0);
  const rows = listFiles('exams')
    .filter((file) => file !== OBJECTIVES_FILE)
    .map((file) => examSchema.parse(readYaml('exams', file)))
    .map((exam) => [
      code(exam.id),
      exam.text['en']?.title ?? '',
      String(exam.minutes),
      ...(['items', 'cases', 'performanceTasks', 'rooms'] as const).map((kind) => String(count(exam, kind))),
      `${exam.attempts.count} in ${exam.attempts.waitHours} hours`,
    ]);
  return table(
    ['ID', 'Title', 'Minutes', 'Questions', 'Case studies', 'Performance tasks', 'Labs', 'Attempts'],
    rows,
  );
}

function renderObjectives(): string {
  const { objectives } = syllabusSchema.parse(readYaml('exams', OBJECTIVES_FILE));
  return table(
    ['ID', 'Objective'],
    objectives.map(({ id, text }) => [code(id), text['en'] ?? '']),
  );
}

const renderTemplates = (): string =>
  table(
    ['Link', 'Template', 'Contents'],
    sandboxTemplateIds.map((id) => [
      code(`#/sandbox/${id}`),
      sandbox.template[id].title,
      sandbox.template[id].summary,
    ]),
  );

export const contentPage: GeneratedPage = {
  title: 'Built-in content',
  source: 'the files in learning-path, courses and exams, and the list of sandbox templates',
  introduction:
    "Links, plans and the `scorm` command refer to content by these IDs. A level's number is permanent and does not indicate its position. The [list of levels](../../../levels/README.md) has each level's title and ID.",
  renderBody() {
    const modules = readLearningModules();
    return joinBlocks(
      '## Modules',
      renderModules(modules),
      '## Course plans',
      renderPlans(modules),
      '## Exams',
      renderExams(),
      '## Exam objectives',
      renderObjectives(),
      '## Sandbox templates',
      renderTemplates(),
    );
  },
};
