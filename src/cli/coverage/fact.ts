import { existsSync } from 'node:fs';
import { Help } from 'commander';
import { allFacts, CONFIDENCE_LABELS, FACT_SUBJECTS, type Fact, formatSourceCitation } from '#courseware';
import { exitCodes, type Output, reportLevelErrors, reportUsageError } from '../output.ts';
import { findTestsByFact, SCENARIO_FOLDER, type TestsByFact } from './find-tests.ts';
import reasons from './reasons.json' with { type: 'json' };

const exemptions: Readonly<Record<string, string>> = reasons;
const LABEL_WIDTH = 14;
const TEXT_WIDTH = 86;

/** Runs `sim fact`. An ID prints a fact, a prefix lists its titles, and no argument lists the prefixes. */
export function runFactCommand(args: readonly string[], output: Output): number {
  const requested = args.map(normalizeId);
  const unknown = requested.find((id) => !Object.hasOwn(FACT_SUBJECTS, id) && !Object.hasOwn(allFacts, id));
  if (unknown !== undefined)
    return reportUsageError(output, {
      message: `Unknown fact "${unknown}".`,
      remedy: `Specify an ID such as P-16, or one of these prefixes: ${Object.keys(FACT_SUBJECTS).join(' ')}.`,
    });
  if (requested.length === 0)
    for (const [prefix, name] of Object.entries(FACT_SUBJECTS)) output.line(`${prefix.padEnd(3)}${name}`);
  for (const prefix of requested.filter((id) => Object.hasOwn(FACT_SUBJECTS, id)))
    for (const [id, { title }] of Object.entries(allFacts))
      if (id.startsWith(`${prefix}-`)) output.line(titleLine(id, title));
  const ids = requested.filter((id) => Object.hasOwn(allFacts, id));
  return ids.length === 0 ? exitCodes.ok : printFacts(ids, output);
}

/** Normalizes a fact ID to an uppercase prefix and a lowercase suffix, as in `E-39a`. */
const normalizeId = (id: string): string =>
  id.toLowerCase().replace(/^[^-]+/, (prefix) => prefix.toUpperCase());

const titleLine = (id: string, title: string): string => `${id.padEnd(6)}${title}`;

function printFacts(ids: readonly string[], output: Output): number {
  // The installed package includes the facts but not the tests.
  const tests = existsSync(SCENARIO_FOLDER) ? findTestsByFact() : null;
  if (tests !== null && !tests.ok) return reportLevelErrors(output, tests.error);
  for (const [index, id] of ids.entries()) {
    const entry = allFacts[id];
    if (entry === undefined) continue;
    if (index > 0) output.line('');
    for (const line of factLines(id, entry)) output.line(line);
    if (tests !== null) for (const line of testLines(id, tests.value)) output.line(line);
  }
  return exitCodes.ok;
}

function factLines(id: string, { title, statement, confidence, sources, note }: Fact): readonly string[] {
  const labels = confidence.map((key) => CONFIDENCE_LABELS[key]).join('; ');
  const citations =
    sources.length > 0 ? sources.map(formatSourceCitation) : ['No public source is recorded.'];
  return [
    titleLine(id, title),
    ...field('Statement', wrap(statement)),
    ...field('Confidence', wrap(confidence.length > 1 ? `mixed (${labels})` : labels)),
    ...citations.flatMap((citation) => field('Source', wrap(citation))),
    ...(note === undefined ? [] : field('Note', wrap(note))),
  ];
}

const testLines = (id: string, tests: TestsByFact): readonly string[] =>
  field('Tests', tests.get(id) ?? wrap(`None. ${exemptions[id] ?? 'This fact is not cited in any test.'}`));

const field = (label: string, lines: readonly string[]): readonly string[] =>
  lines.map((line, index) => (index === 0 ? `  ${label}:` : '').padEnd(LABEL_WIDTH) + line);

const wrap = (text: string): readonly string[] => new Help().boxWrap(text, TEXT_WIDTH).split('\n');
