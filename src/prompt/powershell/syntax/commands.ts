import { createFatalError } from '../messages.ts';
import type { ArgumentNode, CommandNode, Expression, RedirectionNode, Statement, TextPart } from './ast.ts';
import { parseArray, parseExpression, parseMembers, parsePrimary } from './expressions.ts';
import { constant, readEscape, readExpansion, readNumber, readString } from './literals.ts';
import type { Scanner } from './scanner.ts';

const MAX_COMMANDS = 30;
const WORD_END = /[\s;&|,(){}<>]|`[^\S\n]*(?:\n|$)|$/y;
export const STATEMENT_END = /[;\n)}]|$/y;
const EXPRESSION_START = /[$(@["'{!,+-]|\.\d|(?:0x[\da-f]+|\d[\d.]*(?:e\d+|[kmgt]b)?)(?![\w.])/iy;
/** A word with a leading or trailing zero, such as a password, stays text. */
const NUMBER_WORD = /-?(?:(?:0|[1-9]\d{0,14})(?:\.\d*[1-9])?|[\d.]+[kmgt]b)(?=[\s;|,)}]|$)/iy;

function parseWordPart(scanner: Scanner, isFirst: boolean): TextPart {
  const quoted = scanner.peek(isFirst ? /@?["']/y : /["']/y) && readString(scanner);
  const value = quoted ?? readExpansion(scanner);
  if (value === undefined)
    return { value: readEscape(scanner) ?? constant(scanner.expect(/.[^\s;&|,(){}<>"'`$]*/y)[0]) };
  return { value: isFirst ? parseMembers(scanner, value) : value, isQuoted: Boolean(quoted) };
}

/** Parses a value in argument mode, where text needs no quotes. */
export function parseWord(scanner: Scanner): Expression {
  if (scanner.peek(/@?[({]/y)) return parseMembers(scanner, parsePrimary(scanner));
  if (scanner.peek(NUMBER_WORD)) {
    const start = scanner.position;
    const operator = scanner.read(/-/y) ? '-' : '+';
    const operand = readNumber(scanner);
    if (operand !== undefined && scanner.peek(WORD_END)) return { kind: 'unary', operator, operand };
    scanner.position = start;
  }
  const parts: TextPart[] = [];
  while (!scanner.peek(WORD_END)) parts.push(parseWordPart(scanner, parts.length === 0));
  const [first = scanner.fail(), second] = parts;
  const isQuotedText = first.isQuoted === true && ['text', 'constant'].includes(first.value.kind);
  return second === undefined && !isQuotedText ? first.value : { kind: 'text', parts };
}

function parseArgument(scanner: Scanner): ArgumentNode {
  const splatted = scanner.read(/@(\w+)(?=[\s;|)}]|$)/y)?.[1];
  if (splatted !== undefined)
    return { value: { kind: 'variable', scope: '', name: splatted }, isSplat: true };
  const [, name, colon] = scanner.read(/-([a-z?][\w-]*)(?:(:)(?=[^\n;|])|(?=[\s;|(){}>]|$))/iy) ?? [];
  if (name !== undefined && colon === undefined) return { name };
  return { ...(name !== undefined && { name }), value: parseArray(scanner.skipSpaces(), parseWord) };
}

function readRedirections(scanner: Scanner): readonly RedirectionNode[] {
  const redirections: RedirectionNode[] = [];
  for (;;) {
    const operator = scanner.skipSpaces().read(/[2-6*]>&1|[1-6*]?>>?/y)?.[0];
    if (operator === undefined) return redirections;
    redirections.push(
      operator.includes('&') ? { operator } : { operator, target: parseWord(scanner.skipSpaces()) },
    );
  }
}

function parseCommand(scanner: Scanner): CommandNode {
  if (scanner.peek(/PS [a-z]:\\[^>\n]*>/iy)) throw scanner.createError('promptPrefix', '');
  const operator = scanner.read(/&(?!&)|\.(?=[\s{$])/y)?.[0];
  if (operator === undefined && scanner.peek(/[$({]/y)) scanner.fail();
  const name = parseWord(scanner.skipSpaces());
  const args: ArgumentNode[] = [];
  const redirections = [...readRedirections(scanner)];
  while (!scanner.peek(STATEMENT_END) && !scanner.peek(/[|&]/y)) {
    args.push(parseArgument(scanner));
    redirections.push(...readRedirections(scanner));
  }
  return { name, isDotSourced: operator === '.', args, redirections };
}

function isAssignable(target: Expression): boolean {
  if (target.kind === 'array') return target.items.every(isAssignable);
  if (target.kind === 'cast') return target.operand.kind === 'variable';
  return target.kind === 'member' ? target.args === undefined : ['variable', 'index'].includes(target.kind);
}

/** Parses a pipeline or an assignment. */
export function parsePipeline(scanner: Scanner): Statement {
  const source = scanner.peek(EXPRESSION_START) ? parseExpression(scanner) : undefined;
  const operator =
    source && isAssignable(source) ? scanner.skipSpaces().read(/([-+*/%]?)=/y)?.[1] : undefined;
  if (source !== undefined && operator !== undefined) {
    const value = scanner.skipLines().nest(scanner.grammar.parseStatement);
    return { kind: 'assignment', target: source, operator, value };
  }
  const sourceRedirections = readRedirections(scanner);
  const commands = source === undefined ? [parseCommand(scanner)] : [];
  while (scanner.read(/\|(?!\|)/y)) commands.push(parseCommand(scanner.skipLines()));
  if (commands.length > MAX_COMMANDS) throw createFatalError('tooDeep');
  return { kind: 'pipeline', ...(source && { source }), sourceRedirections, commands };
}
