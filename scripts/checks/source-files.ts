import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import ts from 'typescript';

/** A parsed TypeScript file. `path` is relative to the search root and uses forward slashes. */
export interface SourceFile {
  readonly path: string;
  readonly ast: ts.SourceFile;
}

/** A rule violation and its location. `line` is 1-based. */
export interface Finding {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/**
 * Parses all TypeScript files under `folders`, which are relative to `root`, except paths that match `skip`.
 */
export function readSources(root: string, folders: readonly string[], skip?: RegExp): readonly SourceFile[] {
  return folders
    .flatMap((folder) => listFilesRecursively(join(root, folder)))
    .filter((file) => /\.tsx?$/.test(file) && !file.endsWith('.d.ts'))
    .map((file) => ({ file, path: relative(root, file).split(sep).join('/') }))
    .filter(({ path }) => skip?.test(path) !== true)
    .map(({ file, path }) => ({
      path,
      ast: ts.createSourceFile(path, readFileSync(file, 'utf8'), ts.ScriptTarget.ES2023, true),
    }));
}

/** Calls `visit` for every node of the file, parents first. */
export function walkAst(node: ts.Node, visit: (node: ts.Node) => void): void {
  visit(node);
  ts.forEachChild(node, (child) => walkAst(child, visit));
}

/** Creates a finding at the location of `node`. */
export function findingAt(file: SourceFile, node: ts.Node, message: string): Finding {
  const { line } = file.ast.getLineAndCharacterOfPosition(node.getStart(file.ast));
  return { path: file.path, line: line + 1, message };
}

/** Formats a finding as `path:line: message`, which editors and terminals recognize as a link. */
export function formatFinding(finding: Finding): string {
  return `${finding.path}:${finding.line}: ${finding.message}`;
}

/** Whether an identifier refers to a global or local binding rather than naming a member or property. */
export function isReference(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.name !== node;
  if (ts.isQualifiedName(parent)) return parent.right !== node;
  if (ts.isPropertyAssignment(parent) || ts.isPropertySignature(parent) || ts.isPropertyDeclaration(parent)) {
    return parent.name !== node;
  }
  if (ts.isMethodDeclaration(parent) || ts.isMethodSignature(parent)) return parent.name !== node;
  return true;
}

function listFilesRecursively(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}
