import { runCli } from './run.ts';
import { stdio } from './stdio.ts';

process.exitCode = await runCli(process.argv.slice(2), stdio());
