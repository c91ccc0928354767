import type { World } from '#domain';
import { listComputerObjects } from '#domain/selectors';
import { hashOf } from '#kernel';
import { parseAnswer } from '../confirmation.ts';
import { getExampleNames } from '../example-names.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  outputResponse,
  rawLine,
  systemErrorResponse,
  systemLine,
} from '../responses.ts';
import { isOption, stripQuotes } from '../tokens.ts';
import { findDirectoryError } from './connection.ts';
import { inDomain } from './distinguished-names.ts';

const listUserNames = (world: World): readonly string[] =>
  world.directory.deletedAccounts?.map(({ account }) => account.name) ?? [];

export const listTombstoneNames = (world: World): readonly string[] => [
  ...listComputerObjects(world).flatMap(({ name, deleted }) => (deleted === true ? [name] : [])),
  ...listUserNames(world),
];

/** Simulates `adrestore [-r] [filter]`, which lists and reanimates deleted computers and users (O-10, O-122). */
export const adrestore: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.adrestore', getExampleNames(call.world))]);
  const options = call.words.filter(isOption);
  const [filter = '', extra] = call.words.filter((word) => !isOption(word)).map(stripQuotes);
  if (extra !== undefined || options.some((word) => !/^.r$/i.test(word)))
    return outputResponse([systemLine('help.adrestore', getExampleNames(call.world))], 87);
  const error = findDirectoryError(call);
  if (error !== null) return systemErrorResponse(error);
  const text = filter.replaceAll('*', '').toLowerCase();
  const names = listTombstoneNames(call.world).filter((name) => name.toLowerCase().includes(text));
  const opening = [systemLine('adrestore.searching'), blankLine];
  const list = names.flatMap((name) => describeTombstone(call.world, name));
  const total = systemLine('adrestore.found', { total: names.length });
  if (names.length === 0) return { opening, output: [total], exitCode: options.length === 0 ? 0 : 8240 };
  if (options.length === 0) return { opening, output: [...list, total, systemLine('adrestore.hint')] };
  if (call.at.isUnattended === true) return { ...restore(call.world, names), opening: [...opening, ...list] };
  return { ...askAboutFirst(call, names), opening };
};

function describeTombstone(world: World, name: string): readonly PromptOutputItem[] {
  const digits = [0, 1, 2, 3].map((part) => hashOf(`${name}:${part}`).slice(0, 8)).join('');
  const guid = digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return [
    `cn: ${name}`,
    `DEL:${guid}`,
    `distinguishedName: ${inDomain(world, `CN=${name}\\0ADEL:${guid},CN=Deleted Objects`)}`,
    `lastKnownParent: ${inDomain(world, listUserNames(world).includes(name) ? 'CN=Users' : 'CN=Computers')}`,
    '',
  ].map(rawLine);
}

function restore(world: World, names: readonly string[]): ProgramResponse {
  const isUser = (name: string) => listUserNames(world).includes(name);
  return commandResponse({
    commands: names.map((name) =>
      isUser(name)
        ? { type: 'restoreUser', name }
        : { type: 'changeComputerObject', name, action: 'reanimate' },
    ),
    getOutput: () =>
      names.map((name) => systemLine(`adrestore.${isUser(name) ? 'restoredUser' : 'restored'}`, { name })),
  });
}

/** Offers to restore the first object, and then continues with the others. */
function askAboutFirst(call: ProgramCall, [name, ...others]: readonly string[]): ProgramResponse {
  if (name === undefined) return {};
  const readLine: Program = (answer) => {
    const isConfirmed = parseAnswer(answer.rest);
    if (isConfirmed === null) return { interactive };
    const next = askAboutFirst(answer, others);
    if (!isConfirmed) return next;
    const error = findDirectoryError(answer);
    if (error !== null) return systemErrorResponse(error);
    const restored = restore(answer.world, [name]);
    return {
      ...next,
      ...restored,
      outcome: (results, world) => {
        const { output = [], exitCode = 0 } = restored.outcome?.(results, world) ?? {};
        return { output: [...output, blankLine, ...(next.output ?? [])], exitCode };
      },
    };
  };
  const interactive = { prompt: `${call.reader.text('prompt-system:adrestore.question', {})} `, readLine };
  return { output: describeTombstone(call.world, name), interactive };
}
