import type { Shell } from '../prompt-types.ts';
import { planProgramInput } from '../shell.ts';
import { getTabCompletions } from '../tab-completions.ts';
import { completeLine } from './completions.ts';
import { planScript } from './interpreter.ts';

/** The everyday part of Windows PowerShell 5.1, with which current clusters are managed. */
export const powerShell: Shell = {
  planLine: (context, line) => planProgramInput(context, line) ?? planScript(context, line),
  complete: (world, line, at) =>
    (at.interactive === undefined || at.interactive.isContinuation ? completeLine : getTabCompletions)(
      world,
      line,
      at,
    ),
  formatPrompt: ({ cwd, interactive }) => interactive?.prompt ?? `PS ${cwd}> `,
  readsScripts: true,
};
