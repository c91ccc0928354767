import { isDottedQuad } from '../network/addresses.ts';
import { resolveHostName } from '../network/names.ts';
import { findSender, sendEchoRequest } from '../network/reachability.ts';
import type { Program, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse } from '../responses.ts';
import { isOption, stripQuotes } from '../tokens.ts';

/** Options that take a numeric value. */
const numericOptions = ['n', 'l', 'i', 'v', 'r', 's', 'w'];
const flags = ['t', 'a', 'f'];
const DEFAULT_COUNT = 4;
/** The maximum number of echo requests (`-n`), so that the output does not flood the window. */
const MAX_COUNT = 100;

interface Request {
  readonly host: string;
  readonly count: number;
}

/** Simulates `ping host` against the current network state. Sends four echo requests by default. */
export const ping: Program = ({ world, at, words }) => {
  const request = parseRequest(words);
  if ('output' in request) return request;
  const { host, count } = request as Request;
  const from = findSender(world, at);
  const address = from === undefined ? null : resolveHostName(world, from, host);
  if (from === undefined || address === null)
    return outputResponse([messageLine('ping.noHost', { host })], 1);
  const echo = sendEchoRequest(world, from, address);
  const target = isDottedQuad(host) ? address : `${host} [${address}]`;
  const replyLine = messageLine(`ping.${echo}`, { address });
  const received = echo === 'replies' ? count : 0;
  const lost = count - received;
  const percent = Math.round((lost / count) * 100);
  return outputResponse(
    [
      blankLine,
      messageLine('ping.heading', { target }),
      blankLine,
      ...Array.from({ length: count }, () => replyLine),
      blankLine,
      messageLine('ping.statistics', { address, sent: count, received, lost, percent }),
    ],
    received > 0 ? 0 : 1,
  );
};

function parseRequest(words: readonly string[]): Request | ProgramResponse {
  let host: string | null = null;
  let count = DEFAULT_COUNT;
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index] ?? '';
    const option = word.slice(1).toLowerCase();
    if (!isOption(word)) {
      if (host !== null)
        return outputResponse([messageLine('ping.badParameter', { word: stripQuotes(word) })], 1);
      host = stripQuotes(word);
    } else if (numericOptions.includes(option)) {
      index += 1;
      const value = Number(words[index]);
      if (!Number.isInteger(value) || value < 1)
        return outputResponse([messageLine('ping.needsNumber', { option: word })], 1);
      if (option === 'n') count = Math.min(value, MAX_COUNT);
    } else if (option === '?') return outputResponse([messageLine('help.ping')]);
    else if (!flags.includes(option))
      return outputResponse([messageLine('ping.badOption', { option: word }), messageLine('help.ping')], 1);
  }
  return host === null ? outputResponse([messageLine('help.ping')], 1) : { host, count };
}
