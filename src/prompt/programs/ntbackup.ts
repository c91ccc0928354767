import { blank, deed, printed, say } from '../answers.ts';
import type { Program } from '../prompt-types.ts';
import { bare } from '../tokens.ts';

/** Switches that take a value. Only `/f` affects the simulation. */
const withValue = ['/f', '/j', '/n', '/d', '/m'];

/**
 * Simulates `ntbackup`. Without arguments, it opens the Backup window. `ntbackup backup systemstate /f
 * "path"` starts a System State backup. An ASR backup set can only be created in the window.
 */
export const ntbackup: Program = ({ at, words }) => {
  const plain = words.map(bare);
  const [verb, what, ...rest] = plain.map((word) => word.toLowerCase());
  if (verb === undefined)
    return { output: [say('ntbackup.window'), blank, say('help.ntbackup')], effect: 'openBackup' };
  if (verb === '/?') return printed([say('help.ntbackup')]);
  const media = fileOf(plain);
  const strange = rest.find(
    (word, index) => !withValue.includes(word) && !withValue.includes(rest[index - 1] ?? ''),
  );
  if (verb !== 'backup' || what !== 'systemstate' || media === null || strange !== undefined)
    return printed([say('help.ntbackup')], 87);
  return deed({
    commands: [{ type: 'backUpNode', node: at.node, kind: 'systemState', media }],
    shows: () => [say('ntbackup.begun', { media })],
  });
};

/** Returns the value of `/f`, or null if it is missing. */
function fileOf(words: readonly string[]): string | null {
  const place = words.findIndex((word) => word.toLowerCase() === '/f');
  return place === -1 ? null : (words[place + 1] ?? null);
}
