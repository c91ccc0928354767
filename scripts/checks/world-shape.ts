import ts from 'typescript';

const ROOT = 'src/domain/core/world.ts';

/**
 * Lists every field of `World` and its nested types, one per line. Builds with identical output can load each
 * other's worlds. If the output changes, saved worlds need a migration.
 */
export function describeWorldShape(): string {
  const { config } = ts.readConfigFile('tsconfig.engine.json', ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, '.');
  const program = ts.createProgram([ROOT, 'src/domain/index.ts'], {
    ...options,
    incremental: false,
    noEmit: true,
  });
  const checker = program.getTypeChecker();
  const seen = new Set<ts.Type>();
  const lines = new Map<string, readonly string[]>();
  const source = program.getSourceFile(ROOT);
  if (source === undefined) throw new Error(`${ROOT} is missing`);

  function describe(type: ts.Type): void {
    if (seen.has(type)) return;
    seen.add(type);
    if (type.isUnionOrIntersection()) {
      const name = type.aliasSymbol?.name;
      for (const part of type.types) {
        describe(part);
        // An inline union member has no name, so list it under the name of the union.
        if (name !== undefined && part.getSymbol()?.name === '__type')
          lines.set(`${name} ${lines.size}`, [
            `${name}: ${sortUnionMembers(checker.typeToString(part, undefined, FORMAT))}`,
          ]);
      }
    }
    if ((type.flags & ts.TypeFlags.Object) === 0) return;
    for (const argument of checker.getTypeArguments(type as ts.TypeReference)) describe(argument);
    for (const { type: inner } of checker.getIndexInfosOfType(type)) describe(inner);
    const name = nameOf(type);
    if (name === null || lines.has(name)) return;
    lines.set(name, []);
    const fields = checker.getPropertiesOfType(type).map((field) => {
      const inner = checker.getTypeOfSymbol(field);
      // Skip event types: recorded events are never migrated, and later rules can add new types.
      if (field.name !== 'events') describe(inner);
      const optional = (field.flags & ts.SymbolFlags.Optional) === 0 ? '' : '?';
      // The name of a symbol key ends in a number that depends on the order of compilation.
      const key = field.name.replace(/@\d+$/, '');
      return `${name}.${key}${optional}: ${sortUnionMembers(checker.typeToString(inner, undefined, FORMAT))}`;
    });
    lines.set(name, fields);
  }

  /** Returns the name of a type declared in this project, or null for built-in and inline types. */
  function nameOf(type: ts.Type): string | null {
    const symbol = type.aliasSymbol ?? type.getSymbol();
    const file = symbol?.declarations?.[0]?.getSourceFile().fileName ?? '';
    if (!/(^|\/)src\//.test(file) || symbol === undefined || symbol.name.startsWith('__')) return null;
    return checker.getPropertiesOfType(type).length === 0 ? null : symbol.name;
  }

  const world = checker.getExportsOfModule(checker.getSymbolAtLocation(source) as ts.Symbol);
  for (const symbol of world) if (symbol.name === 'World') describe(checker.getDeclaredTypeOfSymbol(symbol));
  return `${[...lines.values()].flat().toSorted().join('\n')}\n`;
}

const FORMAT = ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

/** Sorts string literal unions, which the compiler lists in the order it first encounters their members. */
function sortUnionMembers(type: string): string {
  return type.replaceAll(/"[^"]+"(?: \| "[^"]+")+/g, (union) => union.split(' | ').toSorted().join(' | '));
}
