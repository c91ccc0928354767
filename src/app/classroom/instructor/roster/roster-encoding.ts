import { getColumnRole } from './column-roles.ts';
import { keepBest } from './roster-source.ts';

/** Matches a word in any of these languages, each given by the letters that it adds to a to z. */
const latin = (...alphabets: readonly string[]) =>
  new RegExp(`^(?=.*[a-z]|..?$)(?:${alphabets.map((letters) => `[a-z${letters}]+`).join('|')})$`, 'u');
const script = (letters: string) => new RegExp(`^[${letters}]+$`, 'u');

const WESTERN = latin(
  'äöüßé',
  'àâæçéèêëîïôœùûüÿ',
  'áéíóúüñ',
  'áàâãçéêíóôõú',
  'àèéìòóù',
  'åæøäöüé',
  'áéíóúýþæöð',
  'äöšž',
);
const CENTRAL_EUROPEAN = latin('äöüßé', 'ąćęłńóśźż', 'áčďéěíňóřšťúůýžäĺľôŕ', 'áéíóöőúüű', 'ăâîşţ', 'čćđšž');

/** The code pages that a roster can use, each with a pattern for the lowercase words that it is used for. */
const CODE_PAGES = {
  'windows-1252': WESTERN,
  'windows-1250': CENTRAL_EUROPEAN,
  'iso-8859-2': CENTRAL_EUROPEAN,
  'windows-1254': latin('âçğıöşü\u0307'),
  'windows-1257': latin('ąčęėįšųūž', 'āčēģīķļņšūž', 'äõöüšž'),
  'windows-1251': script('а-яёіїєґўјљњћџ'),
  'windows-1253': script('ά-ώΐ'),
  'windows-1255': script('א-ת'),
  'windows-1256': script('ء-يپچژکگ'),
  shift_jis: script('\\p{sc=Han}ぁ-ー'),
  gbk: script('\\p{sc=Han}'),
  big5: script('\\p{sc=Han}'),
  'euc-kr': script('가-힣'),
  macintosh: WESTERN,
  ibm850: WESTERN,
} as const;

type CodePage = keyof typeof CODE_PAGES;
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | CodePage;

const codePages = Object.keys(CODE_PAGES) as readonly CodePage[];
export const encodings: readonly Encoding[] = ['utf-8', 'utf-16le', 'utf-16be', ...codePages];

/** Excel's "CSV (Macintosh)" and "CSV (MS-DOS)" formats, which are proposed only if nothing else fits as well. */
const RARE_CODE_PAGES: readonly CodePage[] = ['macintosh', 'ibm850'];

/** The upper half of code page 850, which browsers cannot decode. */
const IBM850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤' +
  'ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';

const WORD = /[^\0-@[-`{-\x7f\s’–]+/gu;
const MISPLACED_CAPITAL = /\p{Ll}(?![A-Z])\p{Lu}|\p{Lu}{2}\p{Ll}/u;
/** Matches spellings such as "Lefčvre", "Muńoz" and "Sųren", which are Western words in the wrong code page. */
const MISPLACED_LETTER = /[bcdfghjkmnpstvwxz][čćřšžźńňđ][bcdfghjkmnprstvwxz]|ń[aeiouy]|ų[a-z]/;

export function decodeRoster(bytes: Uint8Array, encoding: Encoding): string {
  if (encoding === 'ibm850')
    return Array.from(bytes, (byte) => IBM850[byte - 0x80] ?? String.fromCharCode(byte)).join('');
  // Unless it is streaming, Node.js 20 decodes Windows-1252 as Latin-1.
  const decoder = new TextDecoder(encoding);
  return decoder.decode(bytes, { stream: true }) + decoder.decode();
}

/** Returns the encodings in which a file reads best. There are several if its words do not decide. */
export function proposeEncodings(bytes: Uint8Array): readonly Encoding[] {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return ['utf-16le'];
  if (first === 0xfe && second === 0xff) return ['utf-16be'];
  // In UTF-16 without a byte-order mark, every separator and line break has a zero byte.
  if (bytes.length % 2 === 0 && bytes.filter((byte) => byte === 0).length > 1 + bytes.length / 20) {
    const oddZeros = bytes.reduce((sum, byte, at) => sum + (byte !== 0 ? 0 : at % 2 === 1 ? 1 : -1), 0);
    return [oddZeros > 0 ? 'utf-16le' : 'utf-16be'];
  }
  if ((first === 0xef && second === 0xbb) || !decodeRoster(bytes, 'utf-8').includes('\ufffd'))
    return ['utf-8'];
  const candidates = ['utf-8', ...codePages] as const;
  return keepBest(candidates, (encoding) => scoreEncoding(decodeRoster(bytes, encoding), encoding));
}

/** Subtracts a point for each word that cannot be right, and adds one for each known column header. */
function scoreEncoding(text: string, encoding: 'utf-8' | CodePage): number {
  const pattern = encoding === 'utf-8' ? /^[\p{L}\p{M}]+$/u : CODE_PAGES[encoding];
  let score = RARE_CODE_PAGES.some((rare) => rare === encoding) ? -0.5 : 0;
  for (const word of new Set(text.match(WORD))) {
    if (/^[a-z]+$/i.test(word)) continue;
    const lower = word.toLowerCase();
    if (!pattern.test(lower) || MISPLACED_CAPITAL.test(word) || MISPLACED_LETTER.test(lower)) score -= 1;
    else if (getColumnRole(word) !== null) score += 1;
  }
  return score;
}
