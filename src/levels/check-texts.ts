import { causeRoles } from '#domain';
import { FIXES_PLACEHOLDER } from './cause-text.ts';
import { reportIfUnknownName } from './compile-script.ts';
import type { ScriptedMistake, UncheckedLevelData } from './compiled-level.ts';
import type { LevelErrorCollector, LevelValuePath } from './level-error.ts';
import { selectWrittenTexts } from './level-languages.ts';
import type { LevelFile } from './level-schema.ts';
import { parseWithSchema } from './parse-with-schema.ts';
import { withPlainLabels } from './plain-labels.ts';
import { type LevelText, levelTextSchema } from './text-schema.ts';
import { listFaultsAndColleagueActions, listLevelFaults, listVariants } from './variants.ts';

/** The number of hints per objective: a general clue, the approach and the exact steps. */
const HINT_STAGES = 3;

/**
 * Parses a level's text files and returns them by language. Unless `level` is null because it is invalid, also
 * reports text that does not match its objectives, variants or faults.
 */
export function parseLevelTextsOrReport(
  sources: UncheckedLevelData,
  level: LevelFile | null,
  errors: LevelErrorCollector,
): Readonly<Record<string, LevelText>> {
  const texts: Record<string, LevelText> = {};
  const written = Object.entries(selectWrittenTexts(sources.text));
  if (written.length === 0) errors.add(['text', 'en'], 'text.language', { language: 'en', cause: 'none' });
  for (const [language, source] of written) {
    const text = parseWithSchema(levelTextSchema, source, ['text', language], errors);
    if (text === null || level === null) continue;
    texts[language] = withPlainLabels(text);
    checkObjectiveTexts(language, text, level.objectives, errors);
    checkColleagueTexts(language, text, level.objectives, errors);
    checkVariantTexts(language, text, level, errors);
    checkCauseTexts(language, text, level, errors);
    checkPlaceholders(language, text, level, errors);
  }
  return texts;
}

function checkObjectiveTexts(
  language: string,
  text: LevelText,
  objectives: LevelFile['objectives'],
  errors: LevelErrorCollector,
): void {
  const base = ['text', language, 'objectives'];
  for (const { id, steps = [] } of objectives) {
    const objective = Object.hasOwn(text.objectives, id) ? text.objectives[id] : undefined;
    if (objective === undefined) errors.add(base, 'text.missing', { language, id });
    else if (objective.hints.length !== HINT_STAGES) {
      errors.add([...base, id, 'hints'], 'text.hints', {
        id,
        count: objective.hints.length,
        wanted: HINT_STAGES,
      });
    }
    const named = Object.keys(objective?.steps ?? {});
    const ids = steps.map((step) => step.id);
    for (const step of ids)
      if (!named.includes(step))
        errors.add([...base, id], 'text.step', { language, objective: id, id: step });
    for (const step of named)
      if (!ids.includes(step))
        errors.add([...base, id, 'steps', step], 'text.stepExtra', { objective: id, id: step });
  }
  const known = objectives.map(({ id }) => id);
  for (const id of Object.keys(text.objectives)) {
    if (!known.includes(id)) errors.add([...base, id], 'text.extra', { id });
  }
}

/** Checks that each colleague's offer and each of their mistakes has text. */
function checkColleagueTexts(
  language: string,
  text: LevelText,
  objectives: LevelFile['objectives'],
  errors: LevelErrorCollector,
): void {
  for (const { id, colleague } of objectives) {
    if (colleague === undefined || !Object.hasOwn(text.objectives, id)) continue;
    const path = ['text', language, 'objectives', id];
    const written = text.objectives[id]?.colleague;
    const mistakes = colleague.mistakes.map((one) => one.id);
    if (written === undefined || mistakes.some((one) => !Object.hasOwn(written.mistakes, one)))
      errors.add(path, 'text.colleague', { language, id });
  }
}

/**
 * Checks that the variants and their debrief texts match one to one, and that each ticket refers to a fault,
 * a colleague action or a variant that contains one.
 */
function checkVariantTexts(
  language: string,
  { twists = {}, tickets = {} }: LevelText,
  level: LevelFile,
  errors: LevelErrorCollector,
): void {
  const ids = listVariants(level).map(({ twist }) => twist.id);
  for (const id of ids)
    if (!Object.hasOwn(twists, id)) errors.add(['text', language, 'twists'], 'text.twist', { language, id });
  const failing = [
    ...listFaultsAndColleagueActions(level).map(({ trouble }) => trouble),
    ...listVariants(level).flatMap(({ twist }) =>
      twist.faults.length + twist.colleagues.length > 0 ? twist : [],
    ),
  ];
  for (const id of Object.keys(tickets))
    if (!failing.some((one) => one.id === id))
      errors.add(['text', language, 'tickets', id], 'text.ticketExtra', { id });
  for (const id of Object.keys(twists))
    if (!ids.includes(id)) errors.add(['text', language, 'twists', id], 'text.twistExtra', { id });
}

/** Checks that cause texts refer to causes, and that `{fixes:NAME}` refers to a role or a fault. */
function checkCauseTexts(
  language: string,
  text: LevelText,
  level: LevelFile,
  errors: LevelErrorCollector,
): void {
  const causes = level.causes ?? [];
  const ids = causes.map(({ id }) => id);
  for (const id of Object.keys(text.causes ?? {}))
    reportIfUnknownName(id, ids, 'cause', ['text', language, 'causes', id], errors);
  const filters = [...new Set([...causeRoles, ...causes.flatMap(({ fault }) => fault ?? [])])];
  for (const [id, { hints }] of Object.entries(text.objectives))
    for (const step of hints.flat()) {
      const filter = FIXES_PLACEHOLDER.exec(step)?.[1];
      if (filter !== undefined)
        reportIfUnknownName(
          filter,
          filters,
          'role or fault',
          ['text', language, 'objectives', id, 'hints'],
          errors,
        );
    }
}

/** Checks that each faulty run marked `tempting` has debrief text in every language. */
export function checkMistakeTexts(
  texts: Readonly<Record<string, LevelText>>,
  mistakes: readonly ScriptedMistake[],
  errors: LevelErrorCollector,
): void {
  for (const [language, { tempting = {} }] of Object.entries(texts))
    for (const { id } of mistakes)
      if (!Object.hasOwn(tempting, id))
        errors.add(['text', language, 'tempting'], 'text.tempting', { language, id });
}

/** Checks that placeholders such as `{hit:power-loss|the failed node}` refer to a fault in the level. */
function checkPlaceholders(
  language: string,
  text: LevelText,
  level: LevelFile,
  errors: LevelErrorCollector,
): void {
  const ids = listLevelFaults(level).map(({ fault }) => fault.id);
  const check = (value: unknown, path: LevelValuePath): void => {
    if (typeof value === 'object' && value !== null)
      for (const [key, item] of Object.entries(value))
        check(item, [...path, Array.isArray(value) ? Number(key) : key]);
    else
      for (const [, name = ''] of String(value).matchAll(/\{(?:hit|taker):([^|}]*)/g))
        if (!ids.includes(name))
          errors.add(path, 'name.unknown', { name, what: 'fault', known: ids.join(', ') });
  };
  check(text, ['text', language]);
}
