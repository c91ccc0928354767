import { createPublicKey, verify } from 'node:crypto';
import { type Evidence, signedText } from '#exam';
import { err, ok, type Result } from '#kernel';
import type { UsageError } from './output.ts';

const PATIENCE_MS = 10_000;
/** An Ed25519 key: 32 bytes in base64url. */
const KEY = /^[\w-]{43}$/;

/** The key that the command line names, or that a class server says is its own. */
export async function namedKey(option: string | undefined): Promise<Result<string | null, UsageError>> {
  if (option === undefined) return ok(null);
  if (KEY.test(option)) return ok(option);
  const remedy = 'Write --key and the key, or the address of the class server that has held the exam.';
  if (!/^https?:\/\//.test(option)) return err({ message: `${option} is no key.`, remedy });
  try {
    const address = new URL('class/key', option.endsWith('/') ? option : `${option}/`);
    const response = await fetch(address, { signal: AbortSignal.timeout(PATIENCE_MS) });
    const { key } = (await response.json()) as { readonly key?: unknown };
    if (typeof key === 'string' && KEY.test(key)) return ok(key);
  } catch {
    // Whatever answers there is no class server.
  }
  return err({ message: `No class server answers at ${option}.`, remedy });
}

/** What a signature says: whether it holds, in words. */
export function checkSignature(
  evidence: Evidence,
  named: string | null,
): { readonly isGood: boolean; readonly text: string } {
  if (evidence.version === 1) {
    const text = 'none: the file shows what was done, and not by whom.';
    return { isGood: named === null, text };
  }
  const { key, value } = evidence.signature;
  if (!isSignedBy(key, value, signedText(evidence)))
    return { isGood: false, text: 'wrong: the file was changed after it was signed.' };
  if (named === null) return { isGood: true, text: `by key ${key}, which you have not named (--key).` };
  return named === key
    ? { isGood: true, text: 'by the key that you have named.' }
    : { isGood: false, text: `by key ${key}, and not by the one that you have named.` };
}

function isSignedBy(key: string, value: string, text: string): boolean {
  try {
    const open = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: key }, format: 'jwk' });
    return verify(null, Buffer.from(text), open, Buffer.from(value, 'base64url'));
  } catch {
    // What is no key has signed nothing.
    return false;
  }
}
