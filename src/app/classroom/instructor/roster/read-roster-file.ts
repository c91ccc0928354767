import { decodeText } from '#files';
import { err, ok, type Result } from '#kernel';
import { BYTES_PER_MB, type RosterError, type RosterSource, rosterLimits } from './roster-source.ts';

const ZIP_SIGNATURE = [0x50, 0x4b, 0x03, 0x04];
/** The container of both .xls files and password-protected .xlsx files. */
const COMPOUND_FILE_SIGNATURE = [0xd0, 0xcf, 0x11, 0xe0];
/** Matches PDF, RTF, HTML, XML, JSON and vCard. */
const NOT_A_TABLE = /^\s*(?:%PDF|\{|\[\s*["{]|<[?!a-z][^@>]*>|BEGIN:VCARD)/i;
const CONTROL_CHARACTER = /[^\P{Cc}\s\0]/gu;
/** Text can contain a stray control character, but a file with more than this is binary. */
const MAX_CONTROL_CHARACTERS = 10;

/** Reads a file by its contents. Extensions are unreliable: Blackboard exports text with the extension .xls. */
export async function readRosterFile(file: File): Promise<Result<RosterSource, RosterError>> {
  const fail = (code: RosterError['code']) => err({ code, file: file.name });
  if (file.size > rosterLimits.fileMb * BYTES_PER_MB) return fail('tooLarge');
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const startsWith = (signature: readonly number[]) => signature.every((byte, at) => bytes[at] === byte);
    if (startsWith(COMPOUND_FILE_SIGNATURE)) return fail('legacyWorkbook');
    if (startsWith(ZIP_SIGNATURE)) {
      const { readWorkbook } = await import('./read-workbook.ts');
      const sheets = await readWorkbook(bytes).catch(() => err('damagedWorkbook' as const));
      return sheets.ok ? ok({ kind: 'workbook', sheets: sheets.value }) : fail(sheets.error);
    }
    const decoded = decodeText(bytes);
    if (!decoded.ok) return fail('format');
    const text = decoded.value;
    const isBinary = (text.match(CONTROL_CHARACTER)?.length ?? 0) > MAX_CONTROL_CHARACTERS;
    return isBinary || NOT_A_TABLE.test(text) ? fail('format') : ok({ kind: 'bytes', bytes, text });
  } catch {
    return fail('unreadable');
  }
}
