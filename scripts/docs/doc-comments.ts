import ts from 'typescript';
import { type SourceFile, walkAst } from '../checks/source-files.ts';

/**
 * Reads the doc comments on the entries of top-level tables, by key. A table is a variable whose name matches
 * `tableName`, and whose value is an object literal or is built from one.
 */
export function readEntryComments(
  files: readonly SourceFile[],
  tableName: RegExp,
): ReadonlyMap<string, string> {
  const comments = new Map<string, string>();
  for (const { ast } of files)
    walkAst(ast, (node) => {
      if (!ts.isPropertyAssignment(node)) return;
      const owner = ts.findAncestor(
        node.parent,
        (one) => ts.isPropertyAssignment(one) || ts.isVariableDeclaration(one),
      );
      if (owner === undefined || !ts.isVariableDeclaration(owner) || !tableName.test(owner.name.getText()))
        return;
      const comment = ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node)[0]?.comment);
      if (comment !== undefined) comments.set(node.name.getText(), comment);
    });
  return comments;
}
