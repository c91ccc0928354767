/*
 * Builds the package during `npm pack` or an install from a Git URL. npm also runs this script after a plain
 * install in the checkout, where no build is needed.
 */
import { execSync } from 'node:child_process';

const { INIT_CWD, npm_command: command } = process.env;
if (command === 'pack' || INIT_CWD !== process.cwd())
  // Send build output to stderr, so that stdout contains only npm's output, such as the package file name.
  execSync('tsx scripts/build.ts game program', { stdio: ['ignore', 2, 2] });
