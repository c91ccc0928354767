#!/usr/bin/env node
import { runClusterRoomCli } from './run.ts';
import { createStdioOutput } from './stdio.ts';

process.exitCode = await runClusterRoomCli(process.argv.slice(2), createStdioOutput());
