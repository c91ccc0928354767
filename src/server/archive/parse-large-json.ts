import { yieldIfBusy } from '../event-loop.ts';

/** A larger array or object is parsed one member at a time. */
const SLICE_BYTES = 256_000;
/** A value that is nested more deeply is parsed in one step, whatever its size. */
const MAX_SPLIT_DEPTH = 8;

const [QUOTE, BACKSLASH, COMMA, COLON, OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] =
  Buffer.from('"\\,:[]{}');
const WHITESPACE = Buffer.from(' \t\r\n');

/**
 * Like `JSON.parse`, but lets the server handle requests in the meantime. An archive's checksum requires exactly
 * the same values, and `@streamparser/json` drops the character U+FEFF from some strings.
 */
export async function parseLargeJson(bytes: Buffer): Promise<unknown> {
  let position = 0;
  const peek = () => {
    while (WHITESPACE.includes(bytes[position] ?? 0)) position += 1;
    return bytes[position];
  };
  const accept = (byte: number | undefined) => {
    const isNext = peek() === byte;
    if (isNext) position += 1;
    return isNext;
  };
  const invalid = () => new SyntaxError(`Invalid JSON at byte ${position}`);

  async function readMembers<T>(close: number | undefined, read: () => Promise<T>): Promise<T[]> {
    const members: T[] = [];
    if (accept(close)) return members;
    do members.push(await read());
    while (accept(COMMA));
    if (!accept(close)) throw invalid();
    return members;
  }

  async function readEntry(depth: number): Promise<[string, unknown]> {
    const key = await readValue(depth);
    if (typeof key !== 'string' || !accept(COLON)) throw invalid();
    return [key, await readValue(depth)];
  }

  async function readValue(depth: number): Promise<unknown> {
    await yieldIfBusy();
    const [first, start] = [peek(), position];
    const canSplit = depth < MAX_SPLIT_DEPTH && (first === OPEN_ARRAY || first === OPEN_OBJECT);
    const limit = canSplit ? Math.min(start + SLICE_BYTES, bytes.length) : bytes.length;
    const end = findValueEnd(bytes, start, limit);
    if (end < limit || !canSplit) {
      position = end;
      return JSON.parse(bytes.toString('utf8', start, end));
    }
    position += 1;
    return first === OPEN_ARRAY
      ? readMembers(CLOSE_ARRAY, () => readValue(depth + 1))
      : Object.fromEntries(await readMembers(CLOSE_OBJECT, () => readEntry(depth + 1)));
  }

  const value = await readValue(0);
  if (peek() !== undefined) throw invalid();
  return value;
}

/** Returns the position of the delimiter after the value at `start`, or `limit` if there is none before it. */
function findValueEnd(bytes: Buffer, start: number, limit: number): number {
  let [depth, isInString] = [0, false];
  for (let at = start; at < limit; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) isInString = !isInString;
    else if (isInString) at += byte === BACKSLASH ? 1 : 0;
    else if (byte === OPEN_ARRAY || byte === OPEN_OBJECT) depth += 1;
    else if (byte === CLOSE_ARRAY || byte === CLOSE_OBJECT) depth -= 1;
    else if (depth === 0 && (byte === COMMA || byte === COLON)) return at;
    if (depth < 0) return at;
  }
  return limit;
}
