import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from './prompt-types.ts';
import { outputResponse, systemLine } from './responses.ts';

/** Reads a yes or no answer in either language. Returns null for any other text. */
export function parseAnswer(text: string): boolean | null {
  if (/^\s*(y|yes|j|ja)\s*$/i.test(text)) return true;
  return /^\s*(n|no|nein)\s*$/i.test(text) ? false : null;
}

/** Prints a warning and runs `proceed` if the user answers yes. A script proceeds without being asked. */
export function askToProceed(
  call: ProgramCall,
  warning: readonly PromptOutputItem[],
  proceed: Program,
): ProgramResponse {
  if (call.at.isUnattended === true) return proceed(call);
  const readLine: Program = (answer) => {
    const isConfirmed = parseAnswer(answer.rest);
    if (isConfirmed === null) return { interactive };
    return isConfirmed ? proceed(answer) : outputResponse([systemLine('confirm.canceled')], 1);
  };
  const interactive = { prompt: `${call.reader.text('prompt-system:confirm.prompt', {})} `, readLine };
  return { output: warning, interactive };
}
