/** The four octets of an IP address as typed. An octet can be empty during editing. */
export type Octets = readonly [string, string, string, string];

export const EMPTY_OCTETS: Octets = ['', '', '', ''];

/** Splits a complete or partial address (`10.0.0.1`, `10.0..`) into octets, dropping non-digit characters. */
export function parseOctets(value: string): Octets {
  const parts = value.split('.').map((part) => part.replace(/\D/g, '').slice(0, 3));
  return [parts[0] ?? '', parts[1] ?? '', parts[2] ?? '', parts[3] ?? ''];
}

/** Joins the octets with dots. Returns an empty string if all of them are empty. */
export function joinOctets(octets: Octets): string {
  return octets.every((part) => part === '') ? '' : octets.join('.');
}

/** Whether the value consists of four numbers from 0 to 255. */
export function isCompleteIp(value: string): boolean {
  const parts = value.split('.');
  return parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255);
}

/** The result of editing one octet. */
export interface OctetEdit {
  readonly octets: Octets;
  /** The index of the octet to focus next, or null to leave focus unchanged. */
  readonly focus: number | null;
  /** The out-of-range input that was replaced with 255, if any. */
  readonly rejected: string | null;
}

/**
 * Applies new text to the octet at `index`. As in the Windows control, a pasted address fills several octets,
 * a period or a third digit advances to the next octet, and values above 255 become 255.
 */
export function editOctet(octets: Octets, index: number, text: string): OctetEdit {
  const pieces = text.trim().split(/[.\s]+/);
  const spreads = pieces.length > 1 && pieces.slice(1).some((piece) => piece !== '');
  const changed: string[] = [...octets];
  let rejected: string | null = null;
  const set = (at: number, raw: string): void => {
    const digits = raw.replace(/\D/g, '').slice(0, 3);
    if (Number(digits) > 255) rejected = digits;
    changed[at] = Number(digits) > 255 ? '255' : digits;
  };
  if (spreads) {
    const start = pieces.length === 4 ? 0 : index;
    for (const [offset, piece] of pieces.entries()) if (start + offset < 4) set(start + offset, piece);
    const last = Math.min(3, start + pieces.length - 1);
    return { octets: parseOctets(changed.join('.')), focus: last, rejected };
  }
  const first = pieces[0] ?? '';
  set(index, first);
  const hasDot = text.includes('.') && first !== '';
  const isFull = (changed[index] ?? '').length === 3 && (octets[index] ?? '').length < 3;
  const focus = (hasDot || isFull) && rejected === null && index < 3 ? index + 1 : null;
  return { octets: parseOctets(changed.join('.')), focus, rejected };
}
