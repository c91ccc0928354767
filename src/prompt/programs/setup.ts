import { blank, deed, printed, say, systemError } from '../answers.ts';
import type { Answer, Program, ProgramCall } from '../prompt-types.ts';
import { bare } from '../tokens.ts';
import { answerFileAt } from './answer-files.ts';
import { fullPath } from './folders.ts';

/** Maps Exchange Setup's preparation switches to engine commands (E-39b). */
const preparations: Readonly<Record<string, 'prepareForest' | 'prepareDomain'>> = {
  forestprep: 'prepareForest',
  domainprep: 'prepareDomain',
};

/**
 * The Setup defaults that are written to an answer file: both components, at the same path on every node
 * (E-3).
 */
const typical = {
  components: ['messaging' as const, 'systemManagement' as const],
  path: 'C:\\Program Files\\Exchsrvr',
};

/**
 * Handles `setup /CreateUnattend:FILE`, which writes the defaults to an answer file without installing
 * anything.
 */
function record({ at }: ProgramCall, typed: string): Answer {
  const file = fullPath(at, typed);
  const { components, path } = typical;
  return deed({
    commands: [{ type: 'recordSetup', node: at.node, file, components: [...components], path }],
    shows: () => [say('setup.recorded', { file })],
  });
}

/** Handles `setup /UnattendFile:FILE`, which performs an unattended installation. */
function unattended({ world, at }: ProgramCall, typed: string): Answer {
  const answers = answerFileAt(world, at, typed);
  if (answers === undefined) return systemError(2, say('setup.noAnswers', { file: typed }));
  const { components, path } = answers;
  return deed({
    commands: [{ type: 'installExchange', node: at.node, components: [...components], path }],
    shows: () => [say('setup.begun', { node: at.node })],
  });
}

/** Switches that take a file name after a colon. */
const withFile: Readonly<Record<string, (call: ProgramCall, file: string) => Answer>> = {
  createunattend: record,
  unattendfile: unattended,
};

/**
 * Simulates Exchange Setup with `/ForestPrep`, `/DomainPrep`, `/CreateUnattend:FILE` or `/UnattendFile:FILE`.
 * Setup is a GUI program, so the prompt returns immediately.
 */
export const setup: Program = (call) => {
  const { at, words } = call;
  const [word, ...more] = words.map(bare);
  if (word === undefined) return printed([say('setup.window'), blank, say('help.setup')]);
  if (/^[/-](\?|help)$/i.test(word)) return printed([say('help.setup')]);
  const [, option = '', file] = /^[/-]([a-z]+):(.+)$/i.exec(word) ?? [];
  const deal = Object.hasOwn(withFile, option.toLowerCase()) ? withFile[option.toLowerCase()] : undefined;
  if (deal !== undefined && file !== undefined && more.length === 0) return deal(call, file);
  const name = /^[/-](.+)$/.exec(word)?.[1]?.toLowerCase() ?? '';
  const type = Object.hasOwn(preparations, name) ? preparations[name] : undefined;
  if (type === undefined || more.length > 0)
    return printed([say('setup.badSwitch', { word: more[0] ?? word }), blank, say('help.setup')], 87);
  return deed({
    commands: [{ type, node: at.node }],
    shows: () => [say('setup.begun', { node: at.node })],
  });
};
