/**
 * Splits a line at unquoted whitespace and preserves the quotes. An unterminated quote extends to the end of
 * the line.
 */
export function tokenize(line: string): readonly string[] {
  const tokens: string[] = [];
  let token = '';
  let quoted = false;
  for (const char of line) {
    if (char === '"') quoted = !quoted;
    if (!quoted && /\s/.test(char)) {
      if (token !== '') tokens.push(token);
      token = '';
    } else token += char;
  }
  return token === '' ? tokens : [...tokens, token];
}

/** Returns the indexes of unquoted separators. */
function findSeparators(token: string, separators: string): readonly number[] {
  const indexes: number[] = [];
  let quoted = false;
  for (const [index, char] of [...token].entries()) {
    if (char === '"') quoted = !quoted;
    else if (!quoted && separators.includes(char)) indexes.push(index);
  }
  return indexes;
}

/** Splits at the first unquoted separator. `tail` is null if there is none. */
export function splitOnce(token: string, separators: string): readonly [head: string, tail: string | null] {
  const [at] = findSeparators(token, separators);
  if (at === undefined) return [token, null];
  const chars = [...token];
  return [chars.slice(0, at).join(''), chars.slice(at + 1).join('')];
}

/** Splits at every unquoted separator, then unquotes and trims each part. */
export function splitList(token: string, separators = ','): readonly string[] {
  const chars = [...token];
  const ends = [...findSeparators(token, separators), chars.length];
  return ends.map((end, index) => {
    const from = index === 0 ? 0 : (ends[index - 1] ?? 0) + 1;
    return stripQuotes(chars.slice(from, end).join('')).trim();
  });
}

/** Whether the line contains any of these characters outside quotes. */
export function hasUnquotedSeparator(line: string, separators: string): boolean {
  return findSeparators(line, separators).length > 0;
}

export function stripQuotes(token: string): string {
  return token.replaceAll('"', '');
}

/** Whether the token starts with a slash or hyphen, followed by a letter or question mark. */
export function isOption(token: string): boolean {
  return /^[/-][A-Za-z?]/.test(token);
}

/**
 * Whether `typed` matches a pattern such as `key[word]`, in which the bracketed suffix can be shortened or
 * omitted.
 */
export function matchesAbbreviation(pattern: string, typed: string): boolean {
  const [required = '', optional = ''] = pattern.split(/[[\]]/);
  const lower = typed.toLowerCase();
  return lower.startsWith(required) && `${required}${optional}`.startsWith(lower);
}

/** Splits a program call into the program's name, its arguments and the unparsed remainder. */
export function parseProgramCall(typed: string) {
  // Built-in commands need no space before a path or a switch, as in `cd..` and `dir/s`.
  const line = typed.replace(/^\s*(cd|chdir|dir)(?=[.\\/])/i, '$1 ');
  const [first = '', ...words] = tokenize(line);
  return { name: programName(first), first, words, rest: line.slice(line.indexOf(first) + first.length) };
}

/** Normalizes a program name by removing its path and extension. `echo.` is a special case. */
function programName(word: string): string {
  const plain = stripQuotes(word).toLowerCase();
  if (/^echo[.:]$/.test(plain)) return 'echo.';
  const file = plain.split('\\').at(-1) ?? plain;
  return file.replace(/\.(exe|com)$/, '');
}
