/** Letters that have no accent to remove, with the spelling that people type instead. */
const PLAIN_SPELLINGS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};

/** Converts text to lowercase without accents. */
export const toPlainLetters = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[ßæœøłđðþı]/g, (letter) => PLAIN_SPELLINGS[letter] ?? letter)
    .normalize();

/**
 * Returns the keys of a name. Two names share a key if they differ only in accents, transliteration (ü, ue or
 * u), punctuation, spacing or word order. A part of a name shares no key with the whole.
 */
export function toSimilarityKeys(name: string): readonly string[] {
  const words = toPlainLetters(name)
    .replace(/['’‘`ʼ]/g, '')
    .replace(/([aou])e|(a)a/g, '$1$2')
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words === null ? [] : [words.join(''), [...words].sort().join(' ')];
}

/** Returns the entries whose name is another spelling of `name`, or the same one. */
export function findSimilarNames<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
  name: string,
): readonly Entry[] {
  const keys = toSimilarityKeys(name);
  return entries.filter((entry) => toSimilarityKeys(entry.name).some((key) => keys.includes(key)));
}
