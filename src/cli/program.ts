#!/usr/bin/env node
import { runProgram } from './run.ts';
import { createStdioOutput } from './stdio.ts';

process.exitCode = await runProgram(process.argv.slice(2), createStdioOutput());
