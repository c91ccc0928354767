import { resolveWindowsPath } from '../files/paths.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { findAnswerFile } from './answer-files.ts';

/** Maps Exchange Setup's preparation switches to engine commands (E-39b). */
const preparations: Readonly<Record<string, 'prepareForest' | 'prepareDomain'>> = {
  forestprep: 'prepareForest',
  domainprep: 'prepareDomain',
};

/**
 * The Setup defaults that are written to an answer file: both components, at the same path on every node
 * (E-3).
 */
const setupDefaults = {
  components: ['messaging' as const, 'systemManagement' as const],
  path: 'C:\\Program Files\\Exchsrvr',
};

/**
 * Handles `setup /CreateUnattend:FILE`, which writes the defaults to an answer file without installing
 * anything.
 */
function createAnswerFile({ at }: ProgramCall, typed: string): ProgramResponse {
  const file = resolveWindowsPath(at, typed);
  const { components, path } = setupDefaults;
  return commandResponse({
    commands: [{ type: 'recordSetup', node: at.node, file, components: [...components], path }],
    getOutput: () => [messageLine('setup.recorded', { file })],
  });
}

/** Handles `setup /UnattendFile:FILE`, which performs an unattended installation. */
function installUnattended({ world, at }: ProgramCall, typed: string): ProgramResponse {
  const answers = findAnswerFile(world, at, typed);
  if (answers === undefined) return systemErrorResponse(2, messageLine('setup.noAnswers', { file: typed }));
  const { components, path } = answers;
  return commandResponse({
    commands: [{ type: 'installExchange', node: at.node, components: [...components], path }],
    getOutput: () => [messageLine('setup.begun', { node: at.node })],
  });
}

/** Switches that take a file name after a colon. */
const fileSwitches: Readonly<Record<string, (call: ProgramCall, file: string) => ProgramResponse>> = {
  createunattend: createAnswerFile,
  unattendfile: installUnattended,
};

/**
 * Simulates Exchange Setup with `/ForestPrep`, `/DomainPrep`, `/CreateUnattend:FILE` or `/UnattendFile:FILE`.
 * Setup is a GUI program, so the prompt returns immediately.
 */
export const exchangeSetupProgram: Program = (call) => {
  const { at, words } = call;
  const [word, ...more] = words.map(stripQuotes);
  if (word === undefined)
    return outputResponse([messageLine('setup.window'), blankLine, messageLine('help.setup')]);
  if (/^[/-](\?|help)$/i.test(word)) return outputResponse([messageLine('help.setup')]);
  const [, option = '', file] = /^[/-]([a-z]+):(.+)$/i.exec(word) ?? [];
  const handler = Object.hasOwn(fileSwitches, option.toLowerCase())
    ? fileSwitches[option.toLowerCase()]
    : undefined;
  if (handler !== undefined && file !== undefined && more.length === 0) return handler(call, file);
  const name = /^[/-](.+)$/.exec(word)?.[1]?.toLowerCase() ?? '';
  const type = Object.hasOwn(preparations, name) ? preparations[name] : undefined;
  if (type === undefined || more.length > 0)
    return outputResponse(
      [messageLine('setup.badSwitch', { word: more[0] ?? word }), blankLine, messageLine('help.setup')],
      87,
    );
  return commandResponse({
    commands: [{ type, node: at.node }],
    getOutput: () => [messageLine('setup.begun', { node: at.node })],
  });
};
