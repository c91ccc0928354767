import { execFile } from 'node:child_process';

/** Runs a Node.js script. Returns its combined output and whether it failed. */
export function runTool(
  script: string,
  ...args: string[]
): Promise<{ readonly failed: boolean; readonly text: string }> {
  const options = { maxBuffer: 1 << 26, env: { ...process.env, NO_COLOR: '1' } };
  return new Promise((resolve) => {
    execFile(process.execPath, [script, ...args], options, (error, stdout, stderr) =>
      resolve({ failed: error !== null, text: `${stdout}${stderr}` }),
    );
  });
}

/** Runs a Node.js script. Returns its output if it fails, or an empty string if it succeeds. */
export async function getToolErrors(script: string, ...args: string[]): Promise<string> {
  const { failed, text } = await runTool(script, ...args);
  return failed ? `failed: ${text}` : '';
}
