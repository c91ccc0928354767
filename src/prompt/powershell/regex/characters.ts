// The character classes of .NET, which test UTF-16 code units and cover all of Unicode.

export type CharacterTest = (code: number) => boolean;

const fromExpression =
  (expression: RegExp): CharacterTest =>
  (code) =>
    expression.test(String.fromCharCode(code));

const isWord = fromExpression(/[\p{L}\p{Mn}\p{Nd}\p{Pc}]/u);
export const isSpace = fromExpression(/[\t-\r\x85\p{Z}]/u);
export const shorthands = new Map(Object.entries({ d: fromExpression(/\p{Nd}/u), s: isSpace, w: isWord }));

/** At a word boundary, the zero-width joiner and non-joiner also count as word characters. */
export const isBoundaryWord: CharacterTest = (code) => code === 0x200c || code === 0x200d || isWord(code);

export const categories = new Map(
  'C Cc Cf Cn Co Cs L Ll Lm Lo Lt Lu M Mc Me Mn N Nd Nl No P Pc Pd Pe Pf Pi Po Ps S Sc Sk Sm So Z Zl Zp Zs'
    .split(' ')
    .map((name) => [name, fromExpression(new RegExp(`\\p{${name}}`, 'u'))]),
);

export function toLower(code: number): number {
  if (code < 0x80) return code >= 0x41 && code <= 0x5a ? code + 0x20 : code;
  return String.fromCharCode(code).toLowerCase().charCodeAt(0);
}

/** Returns the uppercase letter whose lowercase form this is. The letter ß has none. */
function toUpper(code: number): number {
  const upper = String.fromCharCode(code).toUpperCase().charCodeAt(0);
  return toLower(upper) === toLower(code) ? upper : code;
}

export const ignoreCase =
  (test: CharacterTest): CharacterTest =>
  (code) =>
    test(code) || test(toLower(code)) || test(toUpper(code));
