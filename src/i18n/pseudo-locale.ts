import type { MessageTree } from './resources.ts';

const ACCENTS: Readonly<Record<string, string>> = {
  a: 'á',
  b: 'ƀ',
  c: 'ç',
  d: 'ð',
  e: 'é',
  f: 'ƒ',
  g: 'ĝ',
  h: 'ĥ',
  i: 'î',
  j: 'ĵ',
  k: 'ķ',
  l: 'ļ',
  m: 'ɱ',
  n: 'ñ',
  o: 'ö',
  p: 'þ',
  q: 'ɋ',
  r: 'ŕ',
  s: 'š',
  t: 'ţ',
  u: 'û',
  v: 'ṽ',
  w: 'ŵ',
  x: 'ẋ',
  y: 'ý',
  z: 'ž',
  A: 'Á',
  B: 'Ɓ',
  C: 'Ç',
  D: 'Ð',
  E: 'É',
  F: 'Ƒ',
  G: 'Ĝ',
  H: 'Ĥ',
  I: 'Î',
  J: 'Ĵ',
  K: 'Ķ',
  L: 'Ļ',
  M: 'Ṁ',
  N: 'Ñ',
  O: 'Ö',
  P: 'Þ',
  Q: 'Ɋ',
  R: 'Ŕ',
  S: 'Š',
  T: 'Ţ',
  U: 'Û',
  V: 'Ṽ',
  W: 'Ŵ',
  X: 'Ẋ',
  Y: 'Ý',
  Z: 'Ž',
};

/** Matches placeholders, nested keys, tags and entities, which must not be altered. */
const MARKUP = /(\{\{[^}]*\}\}|\$t\([^)]*\)|<\/?[^>]+>|&[a-z]+;)/;
const GROWTH = 0.35;
const PADDING = ' ·~·~·~·~';

/**
 * Pseudo-localizes a string by accenting, padding and bracketing it. The result contains the longest word of
 * any translation, is as long as the longest translation, and is at least 35% longer than the English. A
 * layout that fits it therefore fits every language.
 */
export function pseudoLocalizeText(english: string, others: readonly string[] = []): string {
  if (english === '') return '';
  const all = [english, ...others];
  const text = all.reduce((one, other) => (longestWord(other) > longestWord(one) ? other : one));
  const accented = text
    .split(MARKUP)
    .map((part, index) =>
      index % 2 === 1 ? part : Array.from(part, (letter) => ACCENTS[letter] ?? letter).join(''),
    );
  const targetLength = Math.max(
    Math.ceil(plainTextLength(english) * (1 + GROWTH)),
    ...others.map(plainTextLength),
  );
  return `[${accented.join('')}${padding(targetLength - plainTextLength(text))}]`;
}

/** Pseudo-localizes a message tree. Each message is padded to its longest translation in `others`. */
export function pseudoLocalizeTree(english: MessageTree, others: readonly MessageTree[] = []): MessageTree {
  const out: Record<string, string | MessageTree> = {};
  for (const [key, value] of Object.entries(english)) {
    const translations = others.flatMap((tree) => tree[key] ?? []);
    out[key] =
      typeof value === 'string'
        ? pseudoLocalizeText(
            value,
            translations.filter((other) => typeof other === 'string'),
          )
        : pseudoLocalizeTree(
            value,
            translations.filter((other) => typeof other !== 'string'),
          );
  }
  return out;
}

const plainTextParts = (text: string): readonly string[] =>
  text.split(MARKUP).filter((_, index) => index % 2 === 0);

/** Counts characters, excluding placeholders and markup. */
const plainTextLength = (text: string): number => plainTextParts(text).join('').length;

const longestWord = (text: string): number =>
  Math.max(...plainTextParts(text).flatMap((part) => part.split(/[\s-]+/).map((word) => word.length)));

function padding(length: number): string {
  let out = '';
  while (out.length < length) out += PADDING;
  return out.slice(0, length);
}
