import type { Output } from './output.ts';

/** Creates an output that writes to stdout and stderr. A closed pipe, as with `head`, is not an error. */
export function createStdioOutput(): Output {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  return { line: (text) => console.log(text), error: (text) => console.error(text) };
}
