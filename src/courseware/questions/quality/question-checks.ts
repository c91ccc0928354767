import type { SetupDetail } from '#exam';
import type { ScenarioStep } from '#scenarios';
import handbook from '../../../i18n/locales/en/handbook.json' with { type: 'json' };
import { formatLevelError } from '../../errors.ts';
import { allFacts } from '../../facts/fact-catalog.ts';
import { createEnglishFormatter } from '../../prompt-formatter.ts';
import type { LocatedQuestion } from '../read-questions.ts';
import { renderTextExhibit } from '../render-exhibit.ts';
import { findAnswerKeyErrors, formatKeyError } from '../validate-question.ts';
import { getPromptText } from './displayed-text.ts';
import { listVariations } from './variations.ts';

/** A check returns a description of each problem, including the remedy. */
type Check = (question: LocatedQuestion) => readonly string[];

const MIN_OPTIONS = 4;
const SOURCED = ['documented', 'other-version'];

/** Words that a question must contain, in English, if it claims to state a detail. */
const DETAIL_WORDS: Readonly<Record<SetupDetail, RegExp>> = {
  quorumOwner: /quorum|Cluster Group/i,
  nodeOrder: /node ID|order|first|joined|added/i,
  timeOfDay: /\d:\d\d|[ap]\.m\.|morning|noon|evening|night|hours/i,
};

const checkOptionCount: Check = ({ item: { options } }) =>
  options.length < MIN_OPTIONS ? [`The question has ${options.length} options. Provide at least four.`] : [];

const checkSource: Check = ({ item: { cites } }) => {
  const unknown = cites.filter((id) => allFacts[id] === undefined);
  if (unknown.length > 0)
    return [`The fact ${unknown.join(', ')} does not exist. List the facts with "sim fact".`];
  const { confidence = [], sources = [] } = allFacts[cites[0] ?? ''] ?? {};
  return sources.length > 0 && confidence.some((one) => SOURCED.includes(one))
    ? []
    : [`The fact ${cites[0]} has no public source. Cite a documented fact first.`];
};

const checkHandbookPage: Check = ({ item }) =>
  Object.hasOwn(handbook.page, item.handbook ?? '')
    ? []
    : ['Set "handbook" to the ID of the handbook page that explains the answer.'];

const checkStatedDetails: Check = ({ item }) =>
  (item.stated ?? [])
    .filter((detail) => !DETAIL_WORDS[detail].test(getPromptText(item, 'en')))
    .map((detail) => `"stated" lists ${detail}, but the text does not mention it. Add it to the question.`);

/** An option that is a command line must be validated by running that command line. */
const checkCommandOptions: Check = ({ item: { options, text } }) => {
  const normalize = (line: string) => line.toLowerCase().replace(/\.exe|["\s]/g, '');
  return options.flatMap(({ id, do: actions }) => {
    const label = text['en']?.options[id] ?? '';
    if (actions === undefined || !/^(cluster|nlb|wlbs)(\.exe)? /.test(label)) return [];
    const isRun = (actions as readonly ScenarioStep[]).some(
      ({ run }) =>
        run !== undefined && normalize(label).includes(normalize(typeof run === 'string' ? run : run.line)),
    );
    return isRun ? [] : [`Option ${id} shows a command that its "do" steps do not run. Add a "run" step.`];
  });
};

/** If the goal is met without any action, it does not show that the correct option achieves anything. */
const checkGoalNeedsAction: Check = ({ item, locate }) => {
  if (item.goal === undefined || item.kind === 'match') return [];
  const idle = findAnswerKeyErrors({ ...item, kind: 'single', options: [{ id: 'none', do: [] }] }, locate);
  return idle.ok && idle.value.length > 0
    ? ['The goal is met without any action. Add a check for the requirement.']
    : [];
};

/** Validates the answer key again on other seeds, and with each detail that the text does not state. */
export const findVariationProblems: Check = ({ item, locate }) =>
  listVariations(item).flatMap((variation) => {
    const found = findAnswerKeyErrors(variation.item, locate);
    const [first] = found.ok ? found.value.map(formatKeyError) : found.error.map(formatLevelError);
    return first === undefined
      ? []
      : [
          `The answer key does not hold with ${JSON.stringify(variation.changes)}. State what decides the answer, and list it under "stated".\n  ${first}`,
        ];
  });

/** Validation and playback pipe untranslated output, so a search for a translated word never matches. */
const checkPipedOutput: Check = ({ item, locate }) => {
  if (!JSON.stringify([item.steps, item.goal, item.options]).includes('|')) return [];
  const found = findAnswerKeyErrors(item, locate, createEnglishFormatter);
  return (found.ok ? found.value.slice(0, 1) : []).map(
    (error) =>
      `The answer key depends on the language of command output. Search only for names and numbers.\n  ${formatKeyError(error)}`,
  );
};

/** A filter that matches only the English output would hide the evidence from other candidates. */
const checkFilteredExhibit: Check = ({ item }) => {
  if (item.exhibit?.kind !== 'command' || !item.exhibit.run.some((line) => line.includes('|'))) return [];
  const lengths = Object.keys(item.text).map((language) => {
    const lines = renderTextExhibit(item, language);
    return lines.ok ? lines.value.length : 0;
  });
  return new Set(lengths).size > 1
    ? ["The exhibit's filter matches different lines in each language. Search only for names and numbers."]
    : [];
};

const checks = [
  checkOptionCount,
  checkSource,
  checkHandbookPage,
  checkStatedDetails,
  checkCommandOptions,
  checkGoalNeedsAction,
  checkPipedOutput,
  checkFilteredExhibit,
];

/** Checks a question whose answer key is valid against the standard for built-in questions. */
export const findQualityProblems: Check = (question) => checks.flatMap((check) => check(question));
