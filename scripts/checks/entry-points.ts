import { posix } from 'node:path';
import ts from 'typescript';
import { type Finding, findingAt, type SourceFile, walkAst } from './source-files.ts';

/** A path, or a path for each condition, such as `node`. */
type Target = string | Readonly<Record<string, string>>;

/** The `imports` field of `package.json`. */
export type EntryPoints = Readonly<Record<string, Target>>;

const DEPRECATED_MODULE = /\/deprecated[\w-]*\.ts$/;

const getSpecifier = ({ moduleSpecifier }: ts.ImportDeclaration | ts.ExportDeclaration): string =>
  moduleSpecifier !== undefined && ts.isStringLiteral(moduleSpecifier) ? moduleSpecifier.text : '';

function listTargetFiles(files: readonly SourceFile[], target: Target): readonly SourceFile[] {
  const paths = (typeof target === 'string' ? [target] : Object.values(target)).map(posix.normalize);
  return files.filter(({ path }) => paths.includes(path));
}

const listWildcardExports = ({ ast }: SourceFile): readonly ts.ExportDeclaration[] =>
  ast.statements
    .filter(ts.isExportDeclaration)
    .filter(({ exportClause }) => exportClause === undefined || ts.isNamespaceExport(exportClause));

/** Finds `export *` in entry points. Only a module of deprecated names can be exported as a whole. */
export function findWildcardExports(
  files: readonly SourceFile[],
  entryPoints: EntryPoints,
): readonly Finding[] {
  return Object.values(entryPoints)
    .flatMap((target) => listTargetFiles(files, target))
    .flatMap((file) =>
      listWildcardExports(file)
        .filter((node) => !DEPRECATED_MODULE.test(getSpecifier(node)))
        .map((node) => findingAt(file, node, 'an entry point must list its exports by name')),
    );
}

/** Lists the members that a file accesses through a namespace import. */
function listAccessedMembers({ name }: ts.NamespaceImport): readonly ts.Node[] {
  const members: ts.Node[] = [];
  walkAst(name.getSourceFile(), (node) => {
    if (ts.isPropertyAccessExpression(node) && node.expression.getText() === name.text)
      members.push(node.name);
  });
  return members;
}

/** Lists the names that an import or export declaration takes from the other module. */
function listImportedNames(node: ts.ImportDeclaration | ts.ExportDeclaration): readonly ts.Node[] {
  const bindings = ts.isImportDeclaration(node) ? node.importClause?.namedBindings : node.exportClause;
  if (bindings === undefined || ts.isNamespaceExport(bindings)) return [];
  if (ts.isNamespaceImport(bindings)) return listAccessedMembers(bindings);
  return bindings.elements.map(({ propertyName, name }) => propertyName ?? name);
}

/** Returns the names that an entry point lists, or null if it has no deprecated names besides them. */
function listCurrentNames(file: SourceFile | undefined): ReadonlySet<string> | null {
  if (file === undefined || listWildcardExports(file).length === 0) return null;
  const names = file.ast.statements
    .filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) =>
      exportClause && ts.isNamedExports(exportClause) ? exportClause.elements : [],
    );
  return new Set(names.map(({ name }) => name.text));
}

/** Finds imports of deprecated names, whether through an entry point or directly from their module. */
export function findDeprecatedImports(
  files: readonly SourceFile[],
  entryPoints: EntryPoints,
): readonly Finding[] {
  const currentNames = new Map(
    Object.entries(entryPoints).map(([alias, target]) => [
      alias,
      listCurrentNames(listTargetFiles(files, target)[0]),
    ]),
  );
  return files.flatMap((file) =>
    file.ast.statements.flatMap((node) => {
      if (!ts.isImportDeclaration(node) && !ts.isExportDeclaration(node)) return [];
      const specifier = getSpecifier(node);
      const current = currentNames.get(specifier);
      return listImportedNames(node)
        .filter((name) => DEPRECATED_MODULE.test(specifier) || current?.has(name.getText()) === false)
        .map((name) => findingAt(file, name, `${name.getText()} is deprecated in ${specifier}`));
    }),
  );
}
