import { err, ok, type Result } from '#kernel';

/**
 * An error that prevents a file from being read. Its message and suggested fix are in
 * `levels-schema:error.<code>`.
 */
export interface TextFileError {
  readonly line: number;
  readonly column: number;
  readonly code: 'file.encoding' | 'file.large' | 'file.deep' | 'file.unreadable';
  readonly params: Readonly<Record<string, string | number>>;
}

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Decodes UTF-8, UTF-16 with or without a byte-order mark, and unambiguous Windows-1252. Anything else is
 * rejected rather than guessed.
 */
export function decodeText(bytes: Uint8Array): Result<string, TextFileError> {
  const encoding = detectEncoding(bytes);
  const text = decodeStrictly(bytes, encoding);
  if (text !== null) return ok(text);
  return encoding === 'utf-8' ? decodeWestern(bytes) : encodingError(1, 1, 'UTF-16');
}

/**
 * Detects the encoding from the byte-order mark, or from a zero byte in the first character, which is ASCII
 * in all our formats.
 */
function detectEncoding([first, second, third, fourth]: Uint8Array): Encoding {
  const isWide = third === 0 && fourth === 0;
  if (first === 0xff && second === 0xfe && !isWide) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (first === 0 && second !== undefined && second !== 0) return 'utf-16be';
  return first !== undefined && first !== 0 && second === 0 && !isWide ? 'utf-16le' : 'utf-8';
}

function decodeStrictly(bytes: Uint8Array, encoding: Encoding): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Bytes that decode identically in the Western and Central European code pages. */
const western: ReadonlyMap<number, string> = new Map([
  ...([0x80, 0x82, 0x84, 0x85, 0x91, 0x92, 0x93, 0x94, 0x96, 0x97] as const).map(
    (byte, index) => [byte, '€‚„…‘’“”–—'.charAt(index)] as const,
  ),
  ...[...'\u00a0§«°»ÄÉÖÜßäéöü'].map((letter) => [letter.charCodeAt(0), letter] as const),
]);

/** Matches symbols in implausible positions, which indicate a DOS or classic Mac encoding. */
const misplaced = /[€§”…]\p{L}|\p{L}[€§„‚]|„[^“”]*$/u;

function decodeWestern(bytes: Uint8Array): Result<string, TextFileError> {
  const parts: string[] = [];
  let [line, column, from] = [1, 1, 0];
  const ascii = new TextDecoder();
  for (const [index, byte] of bytes.entries()) {
    if (byte >= 0x80) {
      const letter = western.get(byte);
      if (letter === undefined) return encodingError(line, column, hexOf(byte));
      parts.push(ascii.decode(bytes.subarray(from, index)), letter);
      from = index + 1;
    }
    column = byte === 0x0a ? 1 : column + 1;
    if (byte === 0x0a) line += 1;
  }
  const text = parts.join('') + ascii.decode(bytes.subarray(from));
  const wrong = misplaced.exec(text);
  if (wrong === null) return ok(text);
  const before = text.slice(0, wrong.index).split('\n');
  return encodingError(before.length, (before.at(-1) ?? '').length + 1, wrong[0].slice(0, 2));
}

const hexOf = (byte: number): string => `0x${byte.toString(16).toUpperCase()}`;

function encodingError(line: number, column: number, found: string): Result<never, TextFileError> {
  return err({ line, column, code: 'file.encoding', params: { found } });
}
