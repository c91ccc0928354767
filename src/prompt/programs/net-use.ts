import { findNodeByName, sameName } from '#domain/selectors';
import { listConnections, withConnection } from '../files/connections.ts';
import { findMountedVolume } from '../files/drives.ts';
import type { ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, tableOutput } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';
import { listShareNames } from './net-view.ts';
import { notSimulatedResponse } from './switch-table.ts';

const done = messageLine('net.done');
const usage = outputResponse([messageLine('help.net')], 1);

/** The drives that `*` chooses from, in the order in which Windows tries them. */
const automaticDrives = [...'ZYXWVUTSRQPONMLKJIHGFE'].map((letter) => `${letter}:`);

const isShare = (word: string): boolean => word.startsWith('\\\\');

const isDriveTaken = ({ world, at }: ProgramCall, drive: string): boolean =>
  findMountedVolume(world, findNodeByName(world, at.node), drive) !== undefined ||
  listConnections(at).some(({ name }) => sameName(name, drive));

function list({ at }: ProgramCall, wanted: string | undefined): ProgramResponse {
  const found = listConnections(at).filter(({ name }) => sameName(name, wanted ?? name));
  if (found.length === 0)
    return wanted === undefined ? outputResponse([messageLine('net.noEntries')]) : netErrorResponse(2250);
  const columns = [
    { header: 'net.local', width: 9 },
    { header: 'net.remote', width: 30 },
  ] as const;
  const rows = found.map(({ name, share }) => [isShare(name) ? '' : name, share]);
  return outputResponse([tableOutput(columns, rows), done]);
}

function disconnect({ at }: ProgramCall, wanted: string): ProgramResponse {
  const found = listConnections(at).filter(({ name }) => wanted === '*' || sameName(name, wanted));
  if (found.length === 0)
    return wanted === '*' ? outputResponse([messageLine('net.noEntries')]) : netErrorResponse(2250);
  return { output: [done], place: found.reduce((state, { name }) => withConnection(state, name, null), at) };
}

function connect(call: ProgramCall, device: string | undefined, share: string): ProgramResponse {
  const [, host, name = ''] = /^\\\\([^\\]+)\\([^\\]+)$/.exec(share) ?? [];
  if (host === undefined) return netErrorResponse(67);
  const drive = device === '*' ? automaticDrives.find((one) => !isDriveTaken(call, one)) : device;
  if (device !== undefined && (drive === undefined || isDriveTaken(call, drive))) return netErrorResponse(85);
  const names = listShareNames(call, host);
  if (names === undefined) return netErrorResponse(53);
  if (!names.some((each) => sameName(each, name))) return netErrorResponse(67);
  const chosen =
    device === '*' ? [messageLine('net.connected', { drive: drive ?? '', share }), blankLine] : [];
  return { output: [...chosen, done], place: withConnection(call.at, drive ?? share, share) };
}

/** Simulates `net use [drive: | *] [\\computer\share] [/delete]`. Every connection is persistent. */
export function netUse(call: ProgramCall, words: readonly string[]): ProgramResponse {
  const plain = words.map(stripQuotes);
  const switches = plain.filter((word) => word.startsWith('/'));
  const deletes = switches.some((word) => /^\/d(el(ete)?)?$/i.test(word));
  const unsupported = switches.find((word) => !/^\/(d(el(ete)?)?|y(es)?|p(ersistent)?:y(es)?)$/i.test(word));
  // A connection always uses the logged-on user's account, and lasts until it is deleted.
  const isKnown = /^\/(u(ser)?:|p(ersistent)?:no?$|home$|savecred$|smartcard$)/i.test(unsupported ?? '');
  if (unsupported !== undefined) return isKnown ? notSimulatedResponse('net use', unsupported) : usage;
  const [first, ...others] = plain.filter((word) => !word.startsWith('/'));
  if (first === undefined) return deletes ? usage : list(call, undefined);
  const [device, share, extra] = isShare(first) ? [undefined, first, ...others] : [first, ...others];
  if (extra !== undefined || !/^([a-z]:|\*)$/i.test(device ?? '*')) return usage;
  if (deletes) return disconnect(call, first);
  return share === undefined ? list(call, first) : connect(call, device, share);
}
