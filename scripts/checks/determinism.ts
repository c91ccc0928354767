import ts from 'typescript';
import { type Finding, findingAt, isReference, type SourceFile, walkAst } from './source-files.ts';

/**
 * Folders whose code must produce identical results on every machine, in every browser and in every locale.
 */
export const ENGINE_FOLDERS: readonly string[] = [
  'src/kernel',
  'src/domain',
  'src/levels',
  'src/session',
  'src/scenarios',
  'src/prompt',
];

/**
 * The `Math` members whose results are exactly specified. The others can differ between JavaScript engines.
 */
const EXACT_MATH = new Set([
  'abs',
  'ceil',
  'clz32',
  'floor',
  'fround',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
  'PI',
  'E',
]);

const BANNED_GLOBALS: ReadonlyMap<string, string> = new Map([
  ['Date', 'use the simulated time in the world, not the system clock'],
  ['Intl', 'format text in content or i18n'],
  ['Promise', 'the engine must be synchronous'],
  ['globalThis', 'it can bypass the other determinism checks'],
  ['Function', 'it can bypass the other determinism checks'],
  ['eval', 'it can bypass the other determinism checks'],
  ['WeakRef', 'its result depends on the garbage collector'],
  ['FinalizationRegistry', 'its result depends on the garbage collector'],
]);

/** Finds code that would make a run depend on the machine, clock, locale or task scheduling. */
export function findNondeterministicCode(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files) {
    walkAst(file.ast, (node) => {
      const message = checkNode(node);
      if (message !== undefined) findings.push(findingAt(file, node, message));
    });
  }
  return findings;
}

function checkNode(node: ts.Node): string | undefined {
  if (ts.isForInStatement(node)) return 'for…in follows the prototype chain; use Object.keys or a Map';
  if (ts.isAwaitExpression(node)) return 'await: the engine must be synchronous';
  if (node.kind === ts.SyntaxKind.AsyncKeyword) return 'async: the engine must be synchronous';
  if (node.kind === ts.SyntaxKind.ImportKeyword && ts.isCallExpression(node.parent))
    return 'import() is asynchronous';
  if (ts.isBinaryExpression(node)) return checkExponentiation(node);
  if (ts.isIdentifier(node)) return checkIdentifier(node);
  return undefined;
}

/**
 * `**` is as imprecise as `Math.pow`. It is allowed only between literals, where the result is easy to check.
 */
function checkExponentiation(node: ts.BinaryExpression): string | undefined {
  const kind = node.operatorToken.kind;
  if (kind === ts.SyntaxKind.AsteriskAsteriskEqualsToken) return '**= is not exact; use multiplication';
  if (kind !== ts.SyntaxKind.AsteriskAsteriskToken) return undefined;
  const literal = ts.isNumericLiteral(node.left) && ts.isNumericLiteral(node.right);
  return literal ? undefined : '** is not exact; use multiplication';
}

function checkIdentifier(node: ts.Identifier): string | undefined {
  const name = node.text;
  if (name === 'localeCompare' || name.startsWith('toLocale')) return `${name} depends on the system locale`;
  if (!isReference(node)) return undefined;
  if (name === 'Math') return checkMathMember(node);
  const reason = BANNED_GLOBALS.get(name);
  return reason === undefined ? undefined : `${name}: ${reason}`;
}

function checkMathMember(node: ts.Identifier): string | undefined {
  const { parent } = node;
  if (!ts.isPropertyAccessExpression(parent)) return 'Math can be used only as Math.<exact function>';
  const member = parent.name.text;
  if (EXACT_MATH.has(member)) return undefined;
  return member === 'random' ? 'Math.random: use a seeded random stream' : `Math.${member} is not exact`;
}
