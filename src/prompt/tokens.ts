/**
 * Splits a line at unquoted whitespace and preserves the quotes. An unterminated quote extends to the end of
 * the line.
 */
export function splitWords(line: string): readonly string[] {
  const words: string[] = [];
  let word = '';
  let quoted = false;
  for (const char of line) {
    if (char === '"') quoted = !quoted;
    if (!quoted && /\s/.test(char)) {
      if (word !== '') words.push(word);
      word = '';
    } else word += char;
  }
  return word === '' ? words : [...words, word];
}

/** Returns the indexes of unquoted separators. */
function placesOf(word: string, separators: string): readonly number[] {
  const places: number[] = [];
  let quoted = false;
  for (const [index, char] of [...word].entries()) {
    if (char === '"') quoted = !quoted;
    else if (!quoted && separators.includes(char)) places.push(index);
  }
  return places;
}

/** Splits at the first unquoted separator. `tail` is null if there is none. */
export function cut(word: string, separators: string): readonly [head: string, tail: string | null] {
  const [at] = placesOf(word, separators);
  if (at === undefined) return [word, null];
  const chars = [...word];
  return [chars.slice(0, at).join(''), chars.slice(at + 1).join('')];
}

/** Splits at every unquoted separator, then unquotes and trims each part. */
export function listOf(word: string, separators = ','): readonly string[] {
  const chars = [...word];
  const ends = [...placesOf(word, separators), chars.length];
  return ends.map((end, index) => {
    const from = index === 0 ? 0 : (ends[index - 1] ?? 0) + 1;
    return bare(chars.slice(from, end).join('')).trim();
  });
}

/** Whether the line contains any of these characters outside quotes. */
export function hasOutsideQuotes(line: string, separators: string): boolean {
  return placesOf(line, separators).length > 0;
}

export function bare(word: string): string {
  return word.replaceAll('"', '');
}

/** Whether the token starts with a slash or hyphen, followed by a letter or question mark. */
export function isOption(word: string): boolean {
  return /^[/-][A-Za-z?]/.test(word);
}

/**
 * Whether `typed` matches a pattern such as `key[word]`, in which the bracketed suffix can be shortened or
 * omitted.
 */
export function spells(pattern: string, typed: string): boolean {
  const [least = '', more = ''] = pattern.split(/[[\]]/);
  const lower = typed.toLowerCase();
  return lower.startsWith(least) && `${least}${more}`.startsWith(lower);
}
