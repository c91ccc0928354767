import { posix } from 'node:path';
import ts from 'typescript';
import { type Finding, findingAt, type SourceFile } from './source-files.ts';

/** A path, or a path for each condition, such as `node`. */
type Target = string | Readonly<Record<string, string>>;

/** The `imports` field of `package.json`. */
export type EntryPoints = Readonly<Record<string, Target>>;

function listTargetFiles(files: readonly SourceFile[], target: Target): readonly SourceFile[] {
  const paths = (typeof target === 'string' ? [target] : Object.values(target)).map(posix.normalize);
  return files.filter(({ path }) => paths.includes(path));
}

const listWildcardExports = ({ ast }: SourceFile): readonly ts.ExportDeclaration[] =>
  ast.statements
    .filter(ts.isExportDeclaration)
    .filter(({ exportClause }) => exportClause === undefined || ts.isNamespaceExport(exportClause));

/** Finds `export *` in entry points. */
export function findWildcardExports(
  files: readonly SourceFile[],
  entryPoints: EntryPoints,
): readonly Finding[] {
  return Object.values(entryPoints)
    .flatMap((target) => listTargetFiles(files, target))
    .flatMap((file) =>
      listWildcardExports(file).map((node) =>
        findingAt(file, node, 'an entry point must list its exports by name'),
      ),
    );
}
