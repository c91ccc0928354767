import { createFatalError } from '../messages.ts';
import { type CharacterTest, categories, ignoreCase, shorthands, toLower } from './characters.ts';

/** The escapes that test a position, and the forms that `^` and `$` have in multiline mode. */
export type Anchor = 'A' | 'Z' | 'z' | 'G' | 'b' | 'B' | 'lineStart' | 'lineEnd';

export type RegexNode =
  | { readonly kind: 'character'; readonly test: CharacterTest; readonly cost: number }
  | { readonly kind: 'anchor'; readonly anchor: Anchor }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly RegexNode[] }
  | { readonly kind: 'capture'; readonly name: string; readonly body: RegexNode }
  | { readonly kind: 'reference'; readonly name: string; readonly ignoresCase: boolean }
  /** A lookaround or an atomic group, whose `mode` is the text after `(?`. */
  | { readonly kind: 'atomic'; readonly mode: string; readonly body: RegexNode }
  | {
      readonly kind: 'repeat';
      readonly body: RegexNode;
      readonly min: number;
      readonly max: number;
      readonly isLazy: boolean;
    };

const controlCodes = new Map(Object.entries({ a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13, e: 27 }));
const QUANTIFIER = /^(?:[*+?]|\{(\d+)(?:(,)(\d*))?})/;
const NAME = '(?:[1-9]\\d*|[\\p{L}_][\\p{L}\\p{Nd}_]*)';
const GROUP_NAME = new RegExp(`^\\?(?:<(${NAME})>|'(${NAME})')`, 'u');
const REFERENCE = new RegExp(`^(?:k?<(${NAME})>|k?'(${NAME})'|([1-9]\\d*))`, 'u');

export const invalidPattern = (pattern: string) =>
  createFatalError('pattern', { text: pattern.slice(0, 80) });

/** Parses .NET's syntax. It rejects conditionals, balancing groups and Unicode blocks as well as mistakes. */
export class RegexParser {
  /** The name of each capturing group. An unnamed group has its number as its name. */
  readonly names = new Set<string>();
  private readonly pattern: string;
  private position = 0;
  private unnamedGroups = 0;
  private options: ReadonlySet<string>;

  constructor(pattern: string, isCaseSensitive: boolean) {
    this.pattern = pattern;
    this.options = new Set(isCaseSensitive ? '' : 'i');
  }

  parse(): RegexNode {
    const root = this.readChoice();
    return this.position < this.pattern.length ? this.fail() : root;
  }

  private fail(): never {
    throw invalidPattern(this.pattern);
  }

  private take(token: RegExp): RegExpExecArray | null {
    const match = token.exec(this.pattern.slice(this.position));
    this.position += match?.[0].length ?? 0;
    return match;
  }

  private takeCode(): number {
    return (this.take(/^./s) ?? this.fail())[0].charCodeAt(0);
  }

  private skipComments(): void {
    this.take(this.options.has('x') ? /^(?:\(\?#[^)]*\)|[ \t\n\f\r]|#[^\n]*)*/ : /^(?:\(\?#[^)]*\))*/);
  }

  private readChoice(): RegexNode {
    const items = [this.readSequence()];
    while (this.take(/^\|/)) items.push(this.readSequence());
    return { kind: 'choice', items };
  }

  private readSequence(): RegexNode {
    const items: RegexNode[] = [];
    for (this.skipComments(); !this.take(/^(?=[|)]|$)/); this.skipComments()) {
      const options = this.take(/^\(\?([imnsx+-]+)\)/i)?.[1];
      if (options === undefined) items.push(this.readQuantifier(this.readAtom()));
      else this.setOptions(options);
    }
    return { kind: 'sequence', items };
  }

  private setOptions(letters: string): void {
    const options = new Set(this.options);
    let isOn = true;
    for (const letter of letters.toLowerCase())
      if (letter === '+' || letter === '-') isOn = letter === '+';
      else options[isOn ? 'add' : 'delete'](letter);
    this.options = options;
  }

  private readQuantifier(body: RegexNode): RegexNode {
    this.skipComments();
    const [token, from, comma, to] = this.take(QUANTIFIER) ?? [];
    if (token === undefined) return body;
    const min = Number(from ?? token === '+');
    const max = token === '?' ? 1 : from !== undefined && !comma ? min : Number(to || Infinity);
    this.skipComments();
    return max < min ? this.fail() : { kind: 'repeat', body, min, max, isLazy: this.take(/^\?/) !== null };
  }

  private readAtom(): RegexNode {
    const isMultiline = this.options.has('m');
    const isSingleLine = this.options.has('s');
    const start = this.position;
    if (this.take(QUANTIFIER)) this.fail();
    if (this.take(/^\(/)) return this.readGroup();
    if (this.take(/^\^/)) return { kind: 'anchor', anchor: isMultiline ? 'lineStart' : 'A' };
    if (this.take(/^\$/)) return { kind: 'anchor', anchor: isMultiline ? 'lineEnd' : 'Z' };
    if (this.take(/^\./)) return { kind: 'character', test: (code) => isSingleLine || code !== 10, cost: 0 };
    if (this.take(/^\[/)) return { kind: 'character', test: this.readClass(), cost: this.position - start };
    return this.take(/^\\/) ? this.readEscape() : this.toLiteral(this.takeCode());
  }

  private toLiteral(literal: number): RegexNode {
    const lower = toLower(literal);
    const test: CharacterTest = this.options.has('i')
      ? (code) => toLower(code) === lower
      : (code) => code === literal;
    return { kind: 'character', test, cost: 0 };
  }

  private readGroup(): RegexNode {
    const outer = this.options;
    const mode = this.take(/^\?(<?[=!]|>)/)?.[1];
    const options = mode === undefined ? this.take(/^\?([imnsx+-]*):/i)?.[1] : '';
    const name = options === undefined ? this.readGroupName() : undefined;
    this.setOptions(options ?? '');
    const body = this.readChoice();
    this.options = outer;
    if (!this.take(/^\)/)) this.fail();
    if (mode !== undefined) return { kind: 'atomic', mode, body };
    return name === undefined ? body : { kind: 'capture', name, body };
  }

  private readGroupName(): string | undefined {
    const [, angled, quoted] = this.take(GROUP_NAME) ?? [];
    const name = angled ?? quoted ?? (this.options.has('n') ? undefined : String(++this.unnamedGroups));
    if (name !== undefined) this.names.add(name);
    return name;
  }

  private readEscape(): RegexNode {
    const anchor = this.take(/^[AZzGbB]/)?.[0] as Anchor | undefined;
    if (anchor !== undefined) return { kind: 'anchor', anchor };
    const name = this.take(REFERENCE)?.slice(1).find(Boolean);
    if (name !== undefined) return { kind: 'reference', name, ignoresCase: this.options.has('i') };
    const test = this.readCategory();
    return test === undefined ? this.toLiteral(this.readEscapedCode()) : { kind: 'character', test, cost: 2 };
  }

  /** Reads what follows the backslash in `\d` or `\p{Lu}`. */
  private readCategory(): CharacterTest | undefined {
    const [token, name] = this.take(/^(?:[dsw]|p\{(\w*)})/i) ?? [];
    if (token === undefined) return undefined;
    const ignoresCase = this.options.has('i') && /^L[lut]$/.test(name ?? '');
    const members = (ignoresCase ? ['Ll', 'Lu', 'Lt'] : [name]).map(
      (one) => (one === undefined ? shorthands.get(token.toLowerCase()) : categories.get(one)) ?? this.fail(),
    );
    const isNegated = /^[A-Z]/.test(token);
    return (code) => members.some((test) => test(code)) !== isNegated;
  }

  private readEscapedCode(): number {
    const [, byte, unit, octal, control] =
      this.take(/^(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|([0-7]{1,3})|c([@-_a-z]))/) ?? [];
    if (octal !== undefined) return Number.parseInt(octal, 8) & 0xff;
    if (control !== undefined) return control.charCodeAt(0) & 0x1f;
    if (byte ?? unit) return Number.parseInt(byte ?? unit ?? '', 16);
    const code = this.takeCode();
    return controlCodes.get(String.fromCharCode(code)) ?? (shorthands.get('w')?.(code) ? this.fail() : code);
  }

  private readClassCode(): number {
    if (this.take(/^\[:\w+:]/)) this.fail();
    return this.take(/^\\/) ? this.readEscapedCode() : this.takeCode();
  }

  private readClassMember(): CharacterTest {
    const category = this.take(/^\\(?=[dswp])/i) && (this.readCategory() ?? this.fail());
    if (category) return category;
    // An escaped hyphen does not start a range.
    if (this.take(/^\\-/)) return (code) => code === 0x2d;
    const from = this.readClassCode();
    const to = this.take(/^-(?![[\]])/) ? this.readClassCode() : from;
    if (to < from) this.fail();
    const test: CharacterTest = (code) => code >= from && code <= to;
    return this.options.has('i') ? ignoreCase(test) : test;
  }

  /** Reads a class after its opening bracket. It can end with a subtraction, as in `[a-z-[aeiou]]`. */
  private readClass(): CharacterTest {
    const isNegated = this.take(/^\^/) !== null;
    const members = [this.readClassMember()];
    while (!this.take(/^(?=]|-\[)/)) members.push(this.readClassMember());
    const isSubtracted = this.take(/^-\[/) ? this.readClass() : () => false;
    if (!this.take(/^]/)) this.fail();
    return (code) => members.some((test) => test(code)) !== isNegated && !isSubtracted(code);
  }
}
