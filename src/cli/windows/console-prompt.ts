import { createInterface } from 'node:readline';

/** Reads one line. Without a console, as in a scheduled task, the answer is the default. */
export async function askOnConsole(question: string): Promise<string> {
  if (!process.stdin.isTTY) return '';
  process.stdout.write(question);
  const lines = createInterface({ input: process.stdin, terminal: false });
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  // The program that starts next reads from the same console.
  lines.close();
  return value;
}
