import { fileErrorLine, readSimulatedFile } from '../files/file-access.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine } from '../responses.ts';
import { isOption, stripQuotes } from '../tokens.ts';

const asText = (lines: readonly string[]): readonly PromptOutputItem[] =>
  lines.length === 0 ? [] : [rawLine(lines.join('\n'))];

/** Simulates `type file …`. If there are several files, each is preceded by its name. */
export const typeProgram: Program = (call) => {
  const names = call.words.map(stripQuotes);
  if (names.includes('/?')) return outputResponse([messageLine('help.type')]);
  if (names.length === 0) return outputResponse([messageLine('shell.badSyntax')], 1);
  const shown = names.map(
    (name): ProgramResponse & { output: readonly PromptOutputItem[]; exitCode: number } => {
      const found = readSimulatedFile(call, name);
      if (typeof found === 'string') return { output: [fileErrorLine(found)], exitCode: 1 };
      const heading = names.length > 1 ? [blankLine, rawLine(name), blankLine] : [];
      return { output: [...heading, ...asText(found.lines)], exitCode: 0 };
    },
  );
  return outputResponse(
    shown.flatMap(({ output }) => output),
    Math.max(...shown.map(({ exitCode }) => exitCode)),
  );
};

/** Simulates `more` without paging, because the window can scroll. */
export const moreProgram: Program = (call) =>
  call.input === null ? typeProgram(call) : outputResponse(asText(call.input));

/** Parsed find.exe arguments. `wanted` is the search string. */
interface Search {
  readonly wanted: string;
  readonly files: readonly string[];
  readonly ignoresCase: boolean;
  readonly inverts: boolean;
  readonly numbers: boolean;
  readonly counts: boolean;
}

/** The exit codes of find.exe: match, no match and error. */
const exitCodes = { found: 0, nothing: 1, wrong: 2 } as const;

/** Simulates `find [/i] [/v] [/n] [/c] "text" [file …]`, which searches files or piped input. */
export const textSearchProgram: Program = (call) => {
  if (call.words.some((word) => stripQuotes(word) === '/?'))
    return outputResponse([messageLine('help.find')]);
  const search = parseSearch(call.words);
  if (search === null) return outputResponse([messageLine('find.badParameter')], exitCodes.wrong);
  if (search.files.length === 0)
    return call.input === null
      ? outputResponse([messageLine('find.nothingToRead')], exitCodes.wrong)
      : outputResponse(asText(results(call.input, search)), getExitCode(call.input, search));
  return searchFiles(call, search);
};

function parseSearch(words: readonly string[]): Search | null {
  const letters = words.filter(isOption).map((word) => word.slice(1).toLowerCase());
  if (letters.some((letter) => !['i', 'v', 'n', 'c'].includes(letter))) return null;
  const [text = '', ...files] = words.filter((word) => !isOption(word));
  if (!/^".*"$/.test(text) || text.length < 2) return null;
  return {
    wanted: text.slice(1, -1),
    files: files.map(stripQuotes),
    ignoresCase: letters.includes('i'),
    inverts: letters.includes('v'),
    numbers: letters.includes('n'),
    counts: letters.includes('c'),
  };
}

function searchFiles(call: ProgramCall, search: Search): ProgramResponse {
  const codes: number[] = [];
  const output = search.files.flatMap((name): readonly PromptOutputItem[] => {
    const found = readSimulatedFile(call, name);
    const shown = name.toUpperCase();
    if (typeof found === 'string') {
      codes.push(exitCodes.wrong);
      return found === 'isFolder' || found === 'binary'
        ? [fileErrorLine(found)]
        : [messageLine('find.noFile', { name: shown })];
    }
    codes.push(getExitCode(found.lines, search));
    const heading = `---------- ${shown}`;
    if (search.counts) return [blankLine, rawLine(`${heading}: ${results(found.lines, search).join('')}`)];
    return [blankLine, rawLine(heading), ...asText(results(found.lines, search))];
  });
  return outputResponse(output, codes.includes(exitCodes.wrong) ? exitCodes.wrong : Math.min(...codes));
}

function matchingLines(lines: readonly string[], { wanted, ignoresCase, inverts }: Search) {
  const folded = (text: string): string => (ignoresCase ? text.toLowerCase() : text);
  const part = folded(wanted);
  // As in find.exe, an empty string matches no lines.
  const has = (line: string): boolean => part !== '' && folded(line).includes(part);
  return lines
    .map((line, index) => ({ line, number: index + 1 }))
    .filter(({ line }) => has(line) !== inverts);
}

function results(lines: readonly string[], search: Search): readonly string[] {
  const found = matchingLines(lines, search);
  if (search.counts) return [String(found.length)];
  return found.map(({ line, number }) => (search.numbers ? `[${number}]${line}` : line));
}

function getExitCode(lines: readonly string[], search: Search): number {
  return matchingLines(lines, search).length > 0 ? exitCodes.found : exitCodes.nothing;
}
