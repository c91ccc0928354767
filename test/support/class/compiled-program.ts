import { build } from 'vite';

let compiled: Promise<string> | undefined;

/** The path of `cluster-room`, compiled once per worker because it starts much faster than the sources. */
export function compiledProgram(): Promise<string> {
  compiled ??= compile();
  return compiled;
}

async function compile(): Promise<string> {
  // The program looks for `dist` and `levels` two folders up.
  const outDir = `test-results/program-${process.env['VITEST_POOL_ID'] ?? 0}`;
  const output = { entryFileNames: '[name].js', chunkFileNames: '[name].js' };
  await build({
    configFile: 'scripts/vite/program.config.ts',
    logLevel: 'warn',
    build: { outDir, license: false, rolldownOptions: { output } },
  });
  return `${outDir}/cluster-room.js`;
}
