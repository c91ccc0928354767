import { baseNameOf } from '#domain/selectors';
import { findFiles } from '../files/file-access.ts';
import { hasWildcard } from '../files/paths.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { outputResponse, rawLine, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { asksForHelp } from './switches.ts';

/** A file or the piped input. `label` precedes each match if several files are searched. */
interface Source {
  readonly label: string;
  readonly lines: readonly string[];
}

/** Simulates findstr.exe. The exit code is 0 for a match, 1 for none and 2 for an error. */
export const findstr: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.findstr')]);
  const switches = call.words.filter((word) => /^[/-]./.test(word));
  const operands = call.words.filter((word) => !switches.includes(word)).map(stripQuotes);
  const phrases = switches.flatMap((word) => /^.c:(.+)$/is.exec(stripQuotes(word))?.[1] ?? []);
  const flags = switches
    .filter((word) => !/^.c:/i.test(word))
    .map((word) => word.toLowerCase().replaceAll(/[/-]/g, ''))
    .join('');
  const invalid = /[^beilrxvnm]/.exec(flags)?.[0];
  if (invalid !== undefined) return outputResponse([systemLine('invalidSwitch', { word: `/${invalid}` })], 2);
  // Without /c, spaces separate the search strings.
  const texts =
    phrases.length > 0 ? phrases : (operands.shift() ?? '').split(' ').filter((text) => text !== '');
  const isLiteral = flags.includes('l') || (phrases.length > 0 && !flags.includes('r'));
  const pattern = buildPattern(texts, isLiteral, flags);
  if (pattern === null || (operands.length === 0 && call.input === null))
    return outputResponse([systemLine('findstr.badCommandLine')], 2);
  return search(call, operands, flags, pattern);
};

const escapeText = (text: string): string => text.replaceAll(/\W/g, '\\$&');

/** Translates findstr's regular expressions, which know only `.`, `*`, `^`, `$`, classes and word boundaries. */
function translatePattern(text: string): string {
  return text.replaceAll(/\\[<>]|\\.|\[[^\]]+\]|\*+|./gs, (piece, index: number) => {
    if (/^\\[<>]$/.test(piece)) return '\\b';
    if (piece.length === 2 && piece.startsWith('\\')) return escapeText(piece.slice(1));
    if (piece.startsWith('*')) return index === 0 ? '\\*' : '*';
    const isAnchor = (piece === '^' && index === 0) || (piece === '$' && index === text.length - 1);
    return isAnchor || piece === '.' || piece.length > 1 ? piece : escapeText(piece);
  });
}

function buildPattern(texts: readonly string[], isLiteral: boolean, flags: string): RegExp | null {
  if (texts.length === 0) return null;
  const source = texts.map(isLiteral ? escapeText : translatePattern).join('|');
  try {
    const [start, end] = [/[bx]/.test(flags) ? '^' : '', /[ex]/.test(flags) ? '$' : ''];
    return new RegExp(`${start}(?:${source})${end}`, flags.includes('i') ? 'i' : '');
  } catch {
    return null; // For example, the class [z-a].
  }
}

function search(
  call: ProgramCall,
  paths: readonly string[],
  flags: string,
  pattern: RegExp,
): ProgramResponse {
  const opened = paths.map((path) => ({ path, files: findFiles(call, path) }));
  const fromFiles = opened.flatMap(({ path, files }): readonly Source[] => {
    if (typeof files === 'string') return [];
    const folder = path.slice(0, path.length - baseNameOf(path).length);
    return files.map(({ name, lines = [] }) => ({ label: hasWildcard(path) ? folder + name : path, lines }));
  });
  const sources = paths.length === 0 ? [{ label: '', lines: call.input ?? [] }] : fromFiles;
  const showsLabel = paths.length > 1 || paths.some(hasWildcard);
  const found = sources.flatMap(({ label, lines }) => {
    const matches = lines.flatMap((line, index) => {
      const prefix = `${showsLabel ? `${label}:` : ''}${flags.includes('n') ? `${index + 1}:` : ''}`;
      return pattern.test(line) === flags.includes('v') ? [] : [prefix + line];
    });
    return flags.includes('m') ? matches.slice(0, 1).map(() => label) : matches;
  });
  const errors = opened
    .filter(({ files }) => typeof files === 'string')
    .map(({ path }) => systemLine('findstr.cannotOpen', { path }));
  if (found.length > 0) return outputResponse([rawLine(found.join('\n')), ...errors]);
  return outputResponse(errors, errors.length > 0 ? 2 : 1);
}
