import { createFatalError, type ScriptError } from '../messages.ts';
import type { Block, Statement } from './ast.ts';

/** The input has ended inside a construct, so the user can still complete it. */
export class IncompleteInput extends Error {}

/** The rules at which the grammar is recursive. */
interface Grammar {
  readonly parseStatement: (scanner: Scanner) => Statement;
  readonly parseStatements: (scanner: Scanner) => readonly Statement[];
  readonly parseBlock: (scanner: Scanner) => Block;
}

const MAX_NESTING = 100;
const SPACES = /(?:[^\S\n]+|`[^\S\n]*\n|<#[\s\S]*?#>|#[^\n]*)*/y;
const UNFINISHED = /<#|`\s*$/y;

/** A position in a script. PowerShell's tokens depend on their context, so each rule reads its own. */
export class Scanner {
  readonly text: string;
  readonly grammar: Grammar;
  position = 0;
  private depth = 0;

  constructor(text: string, grammar: Grammar) {
    this.text = text;
    this.grammar = grammar;
  }

  /** Tests the text at the position. A pattern must have the sticky flag. */
  peek(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    return pattern.exec(this.text);
  }

  /** Consumes a match at the position, without skipping spaces first. */
  read(pattern: RegExp): RegExpExecArray | null {
    const match = this.peek(pattern);
    this.position += match?.[0].length ?? 0;
    return match;
  }

  /** Skips spaces, comments and escaped line breaks. */
  skipSpaces(): this {
    this.read(SPACES);
    if (this.peek(UNFINISHED)) throw new IncompleteInput();
    return this;
  }

  skipLines(): this {
    while (this.skipSpaces().read(/\n/y));
    return this;
  }

  /** Consumes a match that can be on a later line. Without a match, the position stays. */
  readAhead(pattern: RegExp): RegExpExecArray | null {
    const start = this.position;
    const match = this.skipLines().read(pattern);
    if (match === null) this.position = start;
    return match;
  }

  expect(pattern: RegExp): RegExpExecArray {
    return this.skipLines().read(pattern) ?? this.fail();
  }

  fail(): never {
    if (this.peek(/\s*$/y)) throw new IncompleteInput();
    throw this.createError('unexpected', this.peek(/\s*(\S{1,30})/y)?.[1] ?? '');
  }

  createError(name: 'unexpected' | 'syntax' | 'promptPrefix' | 'variableColon', text: string): ScriptError {
    return createFatalError(name, { text, line: this.text.slice(0, this.position).split('\n').length });
  }

  /** Parses a nested construct. */
  nest<T>(parse: (scanner: Scanner) => T): T {
    this.depth += 1;
    if (this.depth > MAX_NESTING) throw createFatalError('tooDeep');
    const result = parse(this);
    this.depth -= 1;
    return result;
  }

  /** Parses a construct and its closing bracket. The opening bracket has been read. */
  enclose<T>(parse: (scanner: Scanner) => T, closer: RegExp): T {
    const result = this.skipLines().nest(parse);
    this.expect(closer);
    return result;
  }

  /** Parses items that are separated by commas, and the closing parenthesis. */
  readList<T>(parse: (scanner: Scanner) => T): readonly T[] {
    const items: T[] = [];
    if (this.readAhead(/\)/y)) return items;
    do items.push(this.skipLines().nest(parse));
    while (this.readAhead(/,/y));
    this.expect(/\)/y);
    return items;
  }
}
