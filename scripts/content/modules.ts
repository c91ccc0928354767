/** The source code of virtual modules, by module ID. */
export type Modules = Readonly<Record<string, string>>;

/** Browsers parse a JSON string faster than the equivalent object literal. */
export const exportJson = (name: string, value: unknown): string =>
  `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});`;

/**
 * Generates a module for each value, which becomes a separate chunk, and an index module. In addition to
 * `declarations`, the index exports a function named `loader` that loads one value by its key.
 */
export function lazyModules(
  index: string,
  loader: string,
  values: readonly (readonly [key: string, value: unknown])[],
  declarations: readonly string[] = [],
): Modules {
  const imports = values.map(([key]) => `['${key}', () => import('${index}/${key}')]`);
  return {
    ...Object.fromEntries(values.map(([key, value]) => [`${index}/${key}`, exportJson('value', value)])),
    [index]: `${declarations.join('\n')}
      const imports = new Map([${imports.join(', ')}]);
      export async function ${loader}(key) {
        if (!imports.has(key)) throw new Error('Unknown ID ' + JSON.stringify(key));
        return (await imports.get(key)()).value;
      }`,
  };
}
