import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { coursePlanSchema, plannedActivitySchemas } from '#classroom';
import {
  listBuiltInLevelIds,
  loadLevel,
  productRoot,
  readLearningModules,
  readQuestionBank,
  readYamlFile,
  type UsageError,
} from '#courseware';
import { translatedLanguageIds } from '#i18n/languages';
import { err, findClosestMatch, ok, type Result } from '#kernel';
import { type LevelError, LevelErrorCollector, type LevelValuePath, parseWithSchema } from '#levels';
import type { LmsPackageConfig, PackageLabSettings } from '#lms';

const PLANS_FOLDER = join(productRoot, 'courses');

/** What a package contains. */
export interface PackageContent extends Pick<LmsPackageConfig, 'levels' | 'exam' | 'outline'> {
  /** The name in the manifest and in the default file name. */
  readonly id: string;
  /** Titles by language code. */
  readonly titles: Readonly<Record<string, string>>;
  /** The parts of a plan that the package omits or changes. */
  readonly notes?: readonly string[];
}

type ContentResult = Result<PackageContent, UsageError | readonly LevelError[]>;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const titlesOf = (texts: Readonly<Record<string, { readonly title: string }>>): PackageContent['titles'] =>
  Object.fromEntries(Object.entries(texts).map(([language, { title }]) => [language, title]));

/** Finds the whole course, or a level, exam, module, built-in plan or plan file. */
export function findPackageContent(id: string): ContentResult {
  const levels = listBuiltInLevelIds();
  if (id === 'course') return ok({ id, levels, exam: null, titles: { en: 'Cluster Room' } });
  const level = levels.includes(id) ? loadLevel(id) : null;
  if (level?.ok) return ok({ id, levels: [id], exam: null, titles: titlesOf(level.value.texts) });
  const { exams } = readQuestionBank();
  const exam = exams.find((one) => one.id === id);
  if (exam !== undefined) return ok({ id, levels: [], exam: id, titles: titlesOf(exam.text) });
  const modules = readLearningModules();
  const module = modules.find((one) => one.id === id);
  if (module !== undefined) {
    const { title: titles, labs } = module;
    const steps = [`${id}/introduction`, ...labs, `${id}/check`];
    return ok({ id, levels: labs, exam: null, titles, outline: { titles, steps, labs: {} } });
  }
  const plans = readdirSync(PLANS_FOLDER).map((name) => basename(name, '.yaml'));
  const path = plans.includes(id) ? join(PLANS_FOLDER, `${id}.yaml`) : id;
  const moduleIds = modules.map((one) => one.id);
  if (/\.ya?ml$/i.test(path) && existsSync(path)) return readPlanContent(path, moduleIds);
  const known = ['course', ...plans, ...moduleIds, ...levels, ...exams.map((one) => one.id)];
  const meant = findClosestMatch(id, known);
  return err({
    message: `The plan, module, level or exam ${JSON.stringify(id)} was not found.`,
    remedy:
      meant === null
        ? `Specify a plan file (.yaml) or one of the following: ${known.join(', ')}.`
        : `Did you mean ${JSON.stringify(meant)}?`,
  });
}

/** Returns a plan's text, which is either a string or a map from language codes to strings, in one language. */
const translate = (text: unknown, language: string): unknown =>
  isRecord(text) ? (text[language] ?? text['en'] ?? Object.values(text)[0]) : text;

/** Reads the labs and introductions of a plan. Its quizzes, exams and lessons need a class server. */
function readPlanContent(path: string, moduleIds: readonly string[]): ContentResult {
  const file = readYamlFile(path);
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrorCollector(([, ...rest]: LevelValuePath) => file.locate(rest));
  const plan = isRecord(file.value) ? file.value : {};
  const { shape } = coursePlanSchema;
  const titleIn = (language: string) =>
    parseWithSchema(shape.title, translate(plan['title'], language), ['lesson', 'title'], errors) ?? '';
  const titles = Object.fromEntries(
    translatedLanguageIds.map((code) => [code, errors.list.length > 0 ? '' : titleIn(code)]),
  );
  const rule = parseWithSchema(shape.rule, plan['rule'], ['lesson', 'rule'], errors);
  const notes = rule === 'latest' ? ['The rule "latest" is not supported, so the best run counts.'] : [];
  const steps = new Set<string>();
  const labs: Record<string, PackageLabSettings> = {};
  const isKnown = (found: unknown, known: readonly string[], at: LevelValuePath) => {
    if (known.includes(String(found))) return true;
    errors.add(at, 'value.notOneOf', { found: String(found), allowed: known.join(', ') });
    return false;
  };
  for (const [index, entry] of (Array.isArray(plan['activities']) ? plan['activities'] : []).entries()) {
    const at: LevelValuePath = ['lesson', 'activities', index];
    const { lesson, ...activity } = isRecord(entry) ? entry : { lesson: undefined };
    const { introduction, quiz, exam } = activity as Readonly<Record<string, unknown>>;
    if (introduction !== undefined && isKnown(introduction, moduleIds, [...at, 'introduction']))
      steps.add(`${introduction}/introduction`);
    if (quiz !== undefined)
      notes.push(`The quiz "${translate(quiz, 'en')}" is omitted: it needs a class server.`);
    if (exam !== undefined)
      notes.push(`The exam is omitted. Package it separately: scorm ${exam} --one-sitting`);
    if (quiz !== undefined || exam !== undefined) continue;
    const lab = parseWithSchema(plannedActivitySchemas.lab, activity, at, errors);
    if (lab === null || !isKnown(lab.lab, listBuiltInLevelIds(), [...at, 'lab'])) continue;
    if (lesson !== undefined) notes.push(`${lab.lab}: The scheduled faults and messages are omitted.`);
    if (steps.has(lab.lab)) notes.push(`${lab.lab}: The lab is included once, with its last settings.`);
    const { weight, hints, answerHint, coach, clusterView, realTime, fixedSeed } = lab;
    const attempts = rule === 'first' ? 1 : lab.attempts;
    steps.add(lab.lab);
    labs[lab.lab] = { weight, attempts, hints, answerHint, coach, clusterView, realTime, fixedSeed };
  }
  if (errors.list.length > 0) return err(errors.list);
  if (Object.values(labs).every(({ weight }) => weight === 0))
    return err({
      message: 'The plan has no graded lab, so its package would have no score.',
      remedy: 'Add a lab with a weight above 0, or package an exam by its ID.',
    });
  // A manifest identifier allows only some characters.
  const id = basename(path)
    .replace(/\.ya?ml$/i, '')
    .replace(/[^\w-]+/g, '-');
  const outline = { titles, steps: [...steps], labs };
  return ok({ id, levels: Object.keys(labs), exam: null, titles, outline, notes });
}
