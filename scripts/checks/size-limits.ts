import ts from 'typescript';
import { type Finding, findingAt, type SourceFile, walkAst } from './source-files.ts';

export const MAX_FILE_LINES = 400;
export const MAX_FUNCTION_LINES = 70;

/** A file or function that exceeds its line limit. */
export interface SizeViolation extends Finding {
  readonly lines: number;
}

/**
 * Finds files and functions that exceed their line limits. JSX and registries do not count, because splitting
 * them does not make them easier to read. `describe` callbacks are exempt.
 */
export function findSizeViolations(files: readonly SourceFile[]): readonly SizeViolation[] {
  const findings: SizeViolation[] = [];
  for (const file of files) {
    const lines =
      file.ast.getLineAndCharacterOfPosition(file.ast.getEnd()).line - countExemptLines(file.ast, file.ast);
    if (lines > MAX_FILE_LINES) {
      findings.push({
        path: file.path,
        line: MAX_FILE_LINES + 1,
        message: `file has ${lines} lines; the limit is ${MAX_FILE_LINES}`,
        lines,
      });
    }
    walkAst(file.ast, (node) => {
      if (!ts.isFunctionLike(node) || isDescribeCallback(node)) return;
      const length = lineCount(file.ast, node) - countExemptLines(file.ast, node);
      if (length <= MAX_FUNCTION_LINES) return;
      const message = `function has ${length} lines; the limit is ${MAX_FUNCTION_LINES}`;
      findings.push({ ...findingAt(file, node, message), lines: length });
    });
  }
  return findings;
}

function lineCount(ast: ts.SourceFile, node: ts.Node): number {
  const first = ast.getLineAndCharacterOfPosition(node.getStart(ast)).line;
  return ast.getLineAndCharacterOfPosition(node.getEnd()).line - first + 1;
}

/** Counts the lines of the JSX and registries in a node, except for the first line of each. */
function countExemptLines(ast: ts.SourceFile, node: ts.Node): number {
  if (ts.isJsxElement(node) || ts.isJsxSelfClosingElement(node) || ts.isJsxFragment(node) || isRegistry(node))
    return lineCount(ast, node) - 1;
  let lines = 0;
  node.forEachChild((child) => {
    lines += countExemptLines(ast, child);
  });
  return lines;
}

/** A registry is an export list, or an object or array literal outside any function. */
const isRegistry = (node: ts.Node): boolean =>
  (ts.isNamedExports(node) || ts.isObjectLiteralExpression(node) || ts.isArrayLiteralExpression(node)) &&
  ts.findAncestor(node, ts.isFunctionLike) === undefined;

function isDescribeCallback(node: ts.Node): boolean {
  const call = node.parent;
  if (!ts.isCallExpression(call)) return false;
  return /^describe\b/.test(call.expression.getText());
}
