import { runSimCli } from './run.ts';
import { createStdioOutput } from './stdio.ts';

process.exitCode = await runSimCli(process.argv.slice(2), createStdioOutput());
