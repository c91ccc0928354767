import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from './prompt-types.ts';
import { outputResponse, systemLine } from './responses.ts';

/** Prints a warning and runs `proceed` if the user answers yes. A script proceeds without being asked. */
export function askToProceed(
  call: ProgramCall,
  warning: readonly PromptOutputItem[],
  proceed: Program,
): ProgramResponse {
  if (call.at.isUnattended === true) return proceed(call);
  const readLine: Program = (answer) => {
    if (/^\s*(y|yes|j|ja)\s*$/i.test(answer.rest)) return proceed(answer);
    if (/^\s*(n|no|nein)\s*$/i.test(answer.rest)) return outputResponse([systemLine('confirm.canceled')], 1);
    return { interactive };
  };
  const interactive = { prompt: `${call.reader.text('prompt-system:confirm.prompt', {})} `, readLine };
  return { output: warning, interactive };
}
