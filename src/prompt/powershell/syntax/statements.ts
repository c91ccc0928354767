import { createFatalError } from '../messages.ts';
import type { Block, Clause, Expression, Statement } from './ast.ts';
import { parsePipeline, parseWord, STATEMENT_END } from './commands.ts';
import { TYPE_NAME } from './expressions.ts';
import { readVariable } from './literals.ts';
import { parseParameters, readAttributes } from './parameters.ts';
import { Scanner } from './scanner.ts';

const MAX_SCRIPT_LENGTH = 65_536;
const WORD = /[a-z]+(?![\w.:\\-])/iy;

function parseBody(scanner: Scanner): readonly Statement[] {
  scanner.expect(/\{/y);
  return scanner.enclose(parseStatements, /}/y);
}

function parseCondition(scanner: Scanner): Statement {
  scanner.expect(/\(/y);
  return scanner.enclose(parseStatement, /\)/y);
}

const parseOptional = (scanner: Scanner): Statement | undefined =>
  scanner.skipSpaces().peek(STATEMENT_END) ? undefined : scanner.nest(parseStatement);

function parseIf(scanner: Scanner): Statement {
  const clauses: Clause<Statement | undefined>[] = [];
  do clauses.push({ test: parseCondition(scanner), body: parseBody(scanner) });
  while (scanner.readAhead(/elseif\b/iy));
  if (scanner.readAhead(/else\b/iy)) clauses.push({ test: undefined, body: parseBody(scanner) });
  return { kind: 'if', clauses };
}

function parseFor(scanner: Scanner): Statement {
  scanner.expect(/\(/y);
  const [start, test, step] = [1, 2, 3].map(() => {
    const part = parseOptional(scanner.skipLines());
    scanner.skipSpaces().read(/;/y);
    return part;
  });
  scanner.expect(/\)/y);
  return { kind: 'loop', start, test, step, body: parseBody(scanner) };
}

function parseDo(scanner: Scanner): Statement {
  const body = parseBody(scanner);
  const ending = scanner.expect(/while|until/iy)[0].toLowerCase() === 'while' ? 'while' : 'until';
  return { kind: 'loop', test: parseCondition(scanner), body, ending };
}

function parseForeach(scanner: Scanner): Statement {
  scanner.expect(/\(/y);
  const variable = readVariable(scanner.skipLines()) ?? scanner.fail();
  scanner.expect(/in\b/iy);
  return {
    kind: 'foreach',
    variable,
    items: scanner.enclose(parseStatement, /\)/y),
    body: parseBody(scanner),
  };
}

function parseSwitch(scanner: Scanner): Statement {
  let options = '';
  while (scanner.skipLines().peek(/-/y)) options += scanner.expect(/-[rwec]\w*/iy)[0].toLowerCase();
  const mode = options.includes('-r') ? 'match' : options.includes('-w') ? 'like' : 'eq';
  const value = parseCondition(scanner);
  const clauses: Clause<Expression | undefined>[] = [];
  scanner.expect(/\{/y);
  while (!scanner.readAhead(/}/y)) {
    const test = scanner.skipLines().read(/default\b/iy) ? undefined : parseWord(scanner);
    clauses.push({ test, body: parseBody(scanner) });
    scanner.readAhead(/;/y);
  }
  return { kind: 'switch', operator: options.includes('-c') ? `c${mode}` : mode, value, clauses };
}

function parseFunction(scanner: Scanner): Extract<Statement, { kind: 'function' }> {
  const name = scanner.expect(/(?:(?:global|script):)?([\w.-]+)/iy)[1] ?? '';
  const parameters = scanner.readAhead(/\(/y) ? parseParameters(scanner) : undefined;
  scanner.expect(/\{/y);
  return {
    kind: 'function',
    name,
    block: { ...scanner.enclose(parseBlock, /}/y), ...(parameters && { parameters }) },
  };
}

function parseFilter(scanner: Scanner): Statement {
  const { block, ...definition } = parseFunction(scanner);
  return { ...definition, block: { ...block, process: block.end, end: [] } };
}

function parseTry(scanner: Scanner): Statement {
  const body = parseBody(scanner);
  const catches: Clause<readonly string[]>[] = [];
  while (scanner.readAhead(/catch\b/iy)) {
    const types: string[] = [];
    while (scanner.skipLines().peek(/\[/y)) {
      types.push(scanner.expect(TYPE_NAME)[1] ?? '');
      scanner.readAhead(/,/y);
    }
    catches.push({ test: types, body: parseBody(scanner) });
  }
  const hasCleanup = catches.length === 0 ? scanner.expect(/finally\b/iy) : scanner.readAhead(/finally\b/iy);
  return { kind: 'try', body, catches, cleanup: hasCleanup ? parseBody(scanner) : [] };
}

const jumps = ['return', 'throw', 'exit', 'break', 'continue'] as const;

const parsers = new Map<string, (scanner: Scanner) => Statement>([
  ['if', parseIf],
  ['while', (scanner) => ({ kind: 'loop', test: parseCondition(scanner), body: parseBody(scanner) })],
  ['for', parseFor],
  ['do', parseDo],
  ['foreach', parseForeach],
  ['switch', parseSwitch],
  ['function', parseFunction],
  ['filter', parseFilter],
  ['try', parseTry],
  ...jumps.map(
    (keyword) =>
      [
        keyword,
        (scanner: Scanner): Statement => ({ kind: 'jump', keyword, value: parseOptional(scanner) }),
      ] as const,
  ),
]);

const omittedKeywords = [
  'class',
  'enum',
  'trap',
  'using',
  'workflow',
  'configuration',
  'dynamicparam',
  'data',
];
const misplacedKeywords = ['else', 'elseif', 'catch', 'finally', 'until', 'param'];

function parseStatement(scanner: Scanner): Statement {
  const word = scanner.peek(WORD)?.[0].toLowerCase() ?? '';
  const label = scanner.peek(/:\w+|(?:break|continue) +\w+/iy)?.[0];
  if (label !== undefined || omittedKeywords.includes(word))
    throw scanner.createError('syntax', label ?? word);
  if (misplacedKeywords.includes(word)) scanner.fail();
  const parse = parsers.get(word);
  if (parse === undefined) return parsePipeline(scanner);
  scanner.read(WORD);
  return parse(scanner);
}

/** Parses statements up to a closing bracket or the end of the input. */
function parseStatements(scanner: Scanner): readonly Statement[] {
  const statements: Statement[] = [];
  for (;;) {
    while (scanner.skipLines().read(/;/y));
    if (scanner.peek(STATEMENT_END)) return statements;
    const statement = parseStatement(scanner);
    const needsSeparator = ['pipeline', 'assignment', 'jump'].includes(statement.kind);
    if (needsSeparator && !scanner.skipSpaces().peek(STATEMENT_END)) scanner.fail();
    statements.push(statement);
  }
}

function parseBlock(scanner: Scanner): Block {
  const start = scanner.position;
  const attributes = readAttributes(scanner);
  const hasParameters =
    attributes.length > 0 ? scanner.expect(/param\s*\(/iy) : scanner.readAhead(/param\s*\(/iy);
  const parameters = hasParameters ? parseParameters(scanner) : [];
  const named: Partial<Record<'begin' | 'process' | 'end', readonly Statement[]>> = {};
  for (;;) {
    const name = scanner.readAhead(/(?:begin|process|end)(?=\s*\{)/iy)?.[0].toLowerCase();
    if (name === undefined) break;
    named[name as keyof typeof named] = parseBody(scanner);
  }
  const end = Object.keys(named).length === 0 ? parseStatements(scanner) : [];
  return { attributes, parameters, end, ...named, text: scanner.text.slice(start, scanner.position) };
}

/** Replaces the typographic dashes and quotes of web pages, as PowerShell does. */
export const toPlainText = (script: string): string =>
  script
    .replaceAll(/[\u2010-\u2015]/g, '-')
    .replaceAll(/[“”„]/g, '"')
    .replaceAll(/[‘’‚]/g, "'");

/** Parses a whole script. Throws `IncompleteInput` or a fatal error. */
export function parseScript(script: string): Block {
  if (script.length > MAX_SCRIPT_LENGTH) throw createFatalError('tooLong', { max: MAX_SCRIPT_LENGTH });
  const text = toPlainText(script).replaceAll(/\r\n?/g, '\n');
  const scanner = new Scanner(text, { parseStatement, parseStatements, parseBlock });
  const block = parseBlock(scanner);
  if (!scanner.skipLines().peek(/$/y)) scanner.fail();
  return block;
}
