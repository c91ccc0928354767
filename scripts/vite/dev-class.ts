// Runs the class server in this process and Vite in a child process. If either stops, so does the other.
// The class server is the parent because Windows cannot signal a child process to shut down cleanly.
import { spawn } from 'node:child_process';
import { Command } from 'commander';
import { parsePort } from '../../src/cli/option-parsers.ts';
import { runClusterRoomCli } from '../../src/cli/run.ts';
import { createStdioOutput } from '../../src/cli/stdio.ts';

const HOST = '127.0.0.1';

const { port, clientPort, data } = new Command('npx tsx scripts/vite/dev-class.ts')
  .option('--client-port <number>', 'port to open in the browser', parsePort, 5173)
  .option('--port <number>', 'class server port', parsePort, 8081)
  .option('--data <folder>', 'data folder', '.cache/dev-class')
  .parse()
  .opts<{ port: number; clientPort: number; data: string }>();
const serverUrl = `http://${HOST}:${port}`;
const clientUrl = `http://${HOST}:${clientPort}`;

function startVite(): void {
  const options = ['--config', 'scripts/vite/dev-class.config.ts', '--port', String(clientPort)];
  const vite = spawn(process.execPath, ['node_modules/vite/bin/vite.js', ...options], {
    stdio: 'inherit',
    env: { ...process.env, CLASS_SERVER_URL: serverUrl },
  });
  process.once('exit', () => vite.kill());
  vite.once('exit', (code) => {
    process.exitCode = code ?? 0;
    process.emit('SIGTERM', 'SIGTERM');
  });
}

const output = createStdioOutput();
process.exitCode = await runClusterRoomCli(
  ['class', '--host', HOST, '--port', String(port), '--data', data, '--no-open'],
  {
    ...output,
    // The startup message must link to Vite, because the class server's own port serves the last build.
    line: (text) => output.line(text.replaceAll(serverUrl, clientUrl)),
  },
);
if (process.exitCode === 0) startVite();
