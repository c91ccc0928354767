// Tab completion works on unfinished input, which the parser cannot read.
import { toPlainText } from './syntax/statements.ts';

const quotedPattern = /"(?:`.|""|[^"`])*"|'(?:''|[^'])*'/;

/** The first pattern that matches determines a token's kind. */
const patterns = {
  space: /[^\S\n]+|`[^\S\n]*\n|<#.*?#>|#[^\n]*/,
  separator: /[;\n{}&]|(?<=\s)=/,
  pipe: /\|/,
  comma: /,/,
  open: /\(/,
  close: /\)(?:\.\w+)*/,
  redirection: /[12]?>>?(?:&1)?/,
  word: new RegExp(`(?:${quotedPattern.source}|\`(?![^\\S\\n]*(?:\\n|$)).|[^\\s;&|,(){}<>"'\`])+`),
  openQuote: /["'].*/,
};

export interface Token {
  readonly kind: keyof typeof patterns;
  readonly text: string;
  readonly start: number;
}

const kinds = Object.keys(patterns) as readonly Token['kind'][];
const tokenPattern = new RegExp(kinds.map((kind) => `(?<${kind}>${patterns[kind].source})`).join('|'), 'gs');

export function readTokens(script: string): readonly Token[] {
  return [...toPlainText(script).matchAll(tokenPattern)].flatMap(({ 0: text, index: start, groups = {} }) => {
    const kind = kinds.find((name) => groups[name] !== undefined);
    return kind === undefined || kind === 'space' ? [] : { kind, text, start };
  });
}
