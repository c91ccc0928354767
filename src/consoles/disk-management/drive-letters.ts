import type { CommandResult } from '#domain';

const FIRST = 'D'.charCodeAt(0);
const LAST = 'Z'.charCodeAt(0);

/** Lists the drive letters from D to Z for which `tryLetter` reports no drive letter error. */
export function listAvailableDriveLetters(tryLetter: (letter: string) => CommandResult): readonly string[] {
  const letters: string[] = [];
  for (let code = FIRST; code <= LAST; code += 1) {
    const letter = String.fromCharCode(code);
    const result = tryLetter(letter);
    if (result.ok || !result.reason.startsWith('letter.')) letters.push(letter);
  }
  return letters;
}
