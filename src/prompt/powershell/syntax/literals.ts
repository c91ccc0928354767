import type { Expression, TextPart, VariableExpression } from './ast.ts';
import { IncompleteInput, type Scanner } from './scanner.ts';

const VARIABLE = /\$(?:\{(?:(\w+):)?([^}\n]+)\}|(?:(\w+):(?=\w))?([\p{L}\w]+|\?))/uy;
const NUMBER = /(0x[\da-f]+|(?:\d+(?:\.(?!\.)\d+)?|\.\d+)(?:e[+-]?\d+)?)([kmgt]b)?(?!\w)/iy;
const escapes = new Map(Object.entries({ n: '\n', r: '\r', t: '\t', 0: '\0' }));

export const constant = (value: string | number): Expression => ({ kind: 'constant', value });

export function readNumber(scanner: Scanner): Expression | undefined {
  const [, digits, unit = ''] = scanner.read(NUMBER) ?? [];
  if (digits === undefined) return undefined;
  const units = ['', 'kb', 'mb', 'gb', 'tb'];
  return constant(units.slice(0, units.indexOf(unit.toLowerCase())).reduce((n) => n * 1024, Number(digits)));
}

export function readVariable(scanner: Scanner): VariableExpression | undefined {
  const match = scanner.read(VARIABLE);
  if (match === null) return undefined;
  return {
    kind: 'variable',
    scope: (match[1] ?? match[3] ?? '').toLowerCase(),
    name: match[2] ?? match[4] ?? '',
  };
}

/** Reads `$name` or `$(statements)`. */
export function readExpansion(scanner: Scanner): Expression | undefined {
  if (!scanner.read(/\$\(/y)) return readVariable(scanner);
  return {
    kind: 'subexpression',
    statements: scanner.enclose(scanner.grammar.parseStatements, /\)/y),
    isArray: false,
  };
}

export function readEscape(scanner: Scanner): Expression | undefined {
  const character = scanner.read(/`([\s\S])/y)?.[1];
  return character === undefined ? undefined : constant(escapes.get(character) ?? character);
}

function readExpandable(scanner: Scanner, closer: RegExp, doubledQuote?: RegExp): Expression {
  const parts: TextPart[] = [];
  for (;;) {
    const quote = doubledQuote && scanner.read(doubledQuote) ? constant('"') : undefined;
    if (quote === undefined && scanner.read(closer)) return { kind: 'text', parts };
    // In "$node: up", PowerShell takes `node:` for a drive.
    const drive = scanner.peek(/\$\w+:(?![\w:])/y);
    if (drive) throw scanner.createError('variableColon', drive[0].slice(1, -1));
    const value = quote ?? readEscape(scanner) ?? readExpansion(scanner);
    const literal = value ? '' : scanner.read(/[\s\S][^"`$\n]*/y)?.[0];
    if (literal === undefined) throw new IncompleteInput();
    parts.push({ value: value ?? constant(literal) });
  }
}

/** Reads a quoted string or a here-string. */
export function readString(scanner: Scanner): Expression | undefined {
  if (scanner.read(/@"[^\S\n]*\n/y)) return readExpandable(scanner, /\n"@/y);
  if (scanner.read(/"/y)) return readExpandable(scanner, /"/y, /""/y);
  if (!scanner.peek(/'|@'[^\S\n]*\n|@["']\s*$/y)) return undefined;
  const match = scanner.read(/'((?:''|[^'])*)'(?!')|@'[^\S\n]*\n([\s\S]*?)\n'@/y);
  if (match === null) throw new IncompleteInput();
  return constant(match[2] ?? match[1]?.replaceAll("''", "'") ?? '');
}
