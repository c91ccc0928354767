import type { Output } from './output.ts';

/** The process's output. A closed pipe (`| head`) is not an error, and it does not stop a server. */
export function createStdioOutput(): Output {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  return { line: (text) => console.log(text), error: (text) => console.error(text) };
}
