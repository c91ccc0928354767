import { backUpStores, isStoreSelection } from '../databases/ntbackup-stores.ts';
import type { Program } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** Switches that take a value. Only `/f` affects the simulation. */
const valueSwitches = ['/f', '/j', '/n', '/d', '/m'];

/**
 * Simulates `ntbackup`. Without arguments, it opens the Backup window. `ntbackup backup systemstate /f
 * "path"` starts a System State backup, and an Exchange selection starts an online backup. An ASR
 * backup set can only be created in the window.
 */
export const ntbackup: Program = (call) => {
  const { at, words } = call;
  const args = words.map(stripQuotes);
  const [verb, selection, ...rest] = args.map((word) => word.toLowerCase());
  if (verb === undefined)
    return {
      output: [messageLine('ntbackup.window'), blankLine, messageLine('help.ntbackup')],
      opensConsole: 'backup',
    };
  if (verb === '/?') return outputResponse([messageLine('help.ntbackup')]);
  if (verb === 'backup' && isStoreSelection(selection ?? ''))
    return backUpStores(call, args[1] ?? '', args.slice(2));
  const media = fileOf(args);
  const invalidArg = rest.find(
    (word, index) => !valueSwitches.includes(word) && !valueSwitches.includes(rest[index - 1] ?? ''),
  );
  if (verb !== 'backup' || selection !== 'systemstate' || media === null || invalidArg !== undefined)
    return outputResponse([messageLine('help.ntbackup')], 87);
  return commandResponse({
    commands: [{ type: 'backUpNode', node: at.node, kind: 'systemState', media }],
    getOutput: () => [messageLine('ntbackup.begun', { media })],
  });
};

/** Returns the value of `/f`, or null if it is missing. */
function fileOf(words: readonly string[]): string | null {
  const index = words.findIndex((word) => word.toLowerCase() === '/f');
  return index === -1 ? null : (words[index + 1] ?? null);
}
