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

/** A user and a computer can have the same name. */
interface Tombstone {
  readonly name: string;
  readonly isUser: boolean;
}

const listTombstones = (world: World): readonly Tombstone[] => [
  ...listComputerObjects(world).flatMap(({ name, deleted }) => (deleted ? { name, isUser: false } : [])),
  ...(world.directory.deletedAccounts ?? []).map(({ account }) => ({ name: account.name, isUser: true })),
];

export const listTombstoneNames = (world: World): readonly string[] =>
  listTombstones(world).map(({ name }) => name);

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
  const found = listTombstones(call.world).filter(({ name }) => name.toLowerCase().includes(text));
  const opening = [systemLine('adrestore.searching'), blankLine];
  const list = found.flatMap((one) => describeTombstone(call.world, one));
  const total = systemLine('adrestore.found', { total: found.length });
  if (found.length === 0) return { opening, output: [total], exitCode: options.length === 0 ? 0 : 8240 };
  if (options.length === 0) return { opening, output: [...list, total, systemLine('adrestore.hint')] };
  if (call.at.isUnattended === true) return { ...restore(found), opening: [...opening, ...list] };
  return { ...askAboutFirst(call, found), opening };
};

function describeTombstone(world: World, { name, isUser }: Tombstone): readonly PromptOutputItem[] {
  const digits = [0, 1, 2, 3].map((part) => hashOf(`${name}:${part}`).slice(0, 8)).join('');
  const guid = digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return [
    `cn: ${name}`,
    `DEL:${guid}`,
    `distinguishedName: ${inDomain(world, `CN=${name}\\0ADEL:${guid},CN=Deleted Objects`)}`,
    `lastKnownParent: ${inDomain(world, isUser ? 'CN=Users' : 'CN=Computers')}`,
    '',
  ].map(rawLine);
}

const restore = (tombstones: readonly Tombstone[]): ProgramResponse =>
  commandResponse({
    commands: tombstones.map(({ name, isUser }) =>
      isUser ? { type: 'restoreUser', name } : { type: 'changeComputerObject', name, action: 'reanimate' },
    ),
    getOutput: () =>
      tombstones.map(({ name, isUser }) =>
        systemLine(`adrestore.${isUser ? 'restoredUser' : 'restored'}`, { name }),
      ),
  });

/** Offers to restore the first object, and then continues with the others. */
function askAboutFirst(call: ProgramCall, [first, ...others]: readonly Tombstone[]): ProgramResponse {
  if (first === undefined) return {};
  const readLine: Program = (answer) => {
    const isConfirmed = parseAnswer(answer.rest);
    if (isConfirmed === null) return { interactive };
    const next = askAboutFirst(answer, others);
    if (!isConfirmed) return next;
    const error = findDirectoryError(answer);
    if (error !== null) return systemErrorResponse(error);
    const restored = restore([first]);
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
  return { output: describeTombstone(call.world, first), interactive };
}
