import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { YamlFile } from '#authoring';
import { type CoursePlan, readPlan } from '#classroom';
import {
  listBuiltInLevelIds,
  listYamlFiles,
  loadLevel,
  productRoot,
  readLearningModules,
  readQuestionBank,
  readYamlFile,
  type UsageError,
} from '#courseware';
import { translatedLanguageIds } from '#i18n/languages';
import { err, findClosestMatch, ok, type Result } from '#kernel';
import { type LevelError, LevelErrorCollector, type LevelValuePath } from '#levels';
import type { LmsPackageConfig, PackageLabSettings } from '#lms';
import { toChallengeId } from '#session';

const PLANS_FOLDER = join(productRoot, 'courses');

/** What a package contains. */
export interface PackageContent extends Pick<LmsPackageConfig, 'levels' | 'exam' | 'outline'> {
  /** The name in the manifest and in the default file name. */
  readonly id: string;
  /** Titles by language code. */
  readonly titles: Readonly<Record<string, string>>;
  /** The parts of a plan that the package omits or changes. */
  readonly notes?: readonly string[];
  /** Likely mistakes in a plan file. */
  readonly warnings?: readonly LevelError[];
}

type ContentResult = Result<PackageContent, UsageError | readonly LevelError[]>;

const titlesOf = (texts: Readonly<Record<string, { readonly title: string }>>): PackageContent['titles'] =>
  Object.fromEntries(Object.entries(texts).map(([language, { title }]) => [language, title]));

const isYearId = (id: string): boolean => listBuiltInLevelIds().includes(toChallengeId(id) ?? '');

const describeYearRefusal = (id: string): UsageError => ({
  message: `${id} is a year in production, which a SCORM package cannot include. A year's level is built from a design, and a package can store runs only of the levels that it contains.`,
  remedy: `Assign the year on a class server, which can send grades to your LMS through LTI. To package its design challenge, specify ${toChallengeId(id)}.`,
});

/** Finds the whole course, or a level, exam, module, built-in plan or plan file. */
export function findPackageContent(id: string): ContentResult {
  const levels = listBuiltInLevelIds();
  if (id === 'course') return ok({ id, levels, exam: null, titles: { en: 'Cluster Room' } });
  if (isYearId(id)) return err(describeYearRefusal(id));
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
  const plans = listYamlFiles(PLANS_FOLDER).map((file) => basename(file, '.yaml'));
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

/** Reads a plan file in English, along with its title in every language. */
function readTranslatedPlan(
  file: YamlFile,
): Result<CoursePlan & Pick<PackageContent, 'titles'>, readonly LevelError[]> {
  const titles: Record<string, string> = {};
  for (const language of translatedLanguageIds) {
    const translated = readPlan(file, language);
    if (!translated.ok) return translated;
    titles[language] = translated.value.title;
  }
  const plan = readPlan(file, 'en');
  return plan.ok ? ok({ ...plan.value, titles }) : plan;
}

/** Reads the labs and introductions of a plan. Its quizzes, exams, years and lessons need a class server. */
function readPlanContent(path: string, moduleIds: readonly string[]): ContentResult {
  const file = readYamlFile(path, 'mixed');
  const plan = readTranslatedPlan(file);
  if (!plan.ok) return plan;
  const { titles, rule, activities } = plan.value;
  const errors = new LevelErrorCollector(([, ...rest]: LevelValuePath) => file.locate(rest));
  const notes = rule === 'latest' ? ['The rule "latest" is not supported, so the best run counts.'] : [];
  const steps = new Set<string>();
  const labs: Record<string, PackageLabSettings> = {};
  const isKnown = (found: string, known: readonly string[], at: LevelValuePath) => {
    if (known.includes(found)) return true;
    errors.add(at, 'value.notOneOf', { found, allowed: known.join(', ') });
    return false;
  };
  for (const [index, activity] of activities.entries()) {
    const at: LevelValuePath = ['lesson', 'activities', index];
    const { introduction } = activity;
    if (introduction !== undefined && isKnown(introduction, moduleIds, [...at, 'introduction']))
      steps.add(`${introduction}/introduction`);
    if ('quiz' in activity) notes.push(`The quiz "${activity.quiz}" is omitted: it needs a class server.`);
    else if ('exam' in activity)
      notes.push(`The exam is omitted. Package it separately: scorm ${activity.exam} --one-sitting`);
    else if (isYearId(activity.lab))
      notes.push(`The year in production ${activity.lab} is omitted: it needs a class server.`);
    else if (isKnown(activity.lab, listBuiltInLevelIds(), [...at, 'lab'])) {
      const { lab, lesson, weight, hints, answerHint, coach, clusterView, onYourOwn, realTime, fixedSeed } =
        activity;
      if (lesson !== undefined) notes.push(`${lab}: The scheduled faults and messages are omitted.`);
      if (steps.has(lab)) notes.push(`${lab}: The lab is included once, with its last settings.`);
      const attempts = rule === 'first' ? 1 : activity.attempts;
      steps.add(lab);
      labs[lab] = { weight, attempts, hints, answerHint, coach, clusterView, onYourOwn, realTime, fixedSeed };
    }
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
  return ok({ id, levels: Object.keys(labs), exam: null, titles, outline, notes, warnings: file.warnings });
}
