import { resolve } from 'node:path';
import ts from 'typescript';

/** An in-memory edit to a source file that only the compiler sees. */
export interface SourcePatch {
  readonly path: string;
  readonly find: string;
  readonly replace: string;
}

/**
 * Returns the type errors in a source file after applying `patch`. Only imports under the path prefixes in
 * `follow` are resolved, because the remaining files are irrelevant and take 15 seconds to load.
 */
export function getTypeErrors(
  path: string,
  follow: readonly string[],
  patch?: SourcePatch,
): readonly string[] {
  const { config } = ts.readConfigFile('tsconfig.web.json', ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, '.');
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (name) => {
    const text = readFile(name);
    if (text === undefined || patch === undefined || !name.endsWith(patch.path)) return text;
    if (!text.includes(patch.find)) throw new Error(`${patch.path} does not contain "${patch.find}"`);
    return text.replace(patch.find, patch.replace);
  };
  const isFollowed = (name: string) => follow.some((start) => resolve(name).startsWith(resolve(start)));
  host.resolveModuleNameLiterals = (literals, from) =>
    literals.map(({ text }) => {
      const found = ts.resolveModuleName(text, from, options, host);
      return isFollowed(found.resolvedModule?.resolvedFileName ?? '') ? found : { resolvedModule: undefined };
    });
  const program = ts.createProgram([path], { ...options, types: [], incremental: false }, host);
  return program
    .getSemanticDiagnostics(program.getSourceFile(path))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
}
