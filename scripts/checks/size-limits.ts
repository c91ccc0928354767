import ts from 'typescript';
import { type Finding, findingAt, type SourceFile, walkAst } from './source-files.ts';

export const MAX_FILE_LINES = 400;
export const MAX_FUNCTION_LINES = 70;

/** A file or function that exceeds its line limit. */
export interface SizeViolation extends Finding {
  readonly lines: number;
}

/** Finds files and functions that exceed their line limits. `describe` callbacks are exempt. */
export function findSizeViolations(files: readonly SourceFile[]): readonly SizeViolation[] {
  const findings: SizeViolation[] = [];
  for (const file of files) {
    const lines = file.ast.getLineAndCharacterOfPosition(file.ast.getEnd()).line;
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
      const length = lineCount(file.ast, node);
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

function isDescribeCallback(node: ts.Node): boolean {
  const call = node.parent;
  if (!ts.isCallExpression(call)) return false;
  return /^describe\b/.test(call.expression.getText());
}
