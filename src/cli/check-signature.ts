import { createPublicKey, verify } from 'node:crypto';
import { publicRoutes } from '#api';
import type { UsageError } from '#courseware';
import { type ExamEvidence, getSignaturePayload } from '#exam';
import { err, ok, type Result } from '#kernel';

const TIMEOUT_MS = 10_000;
/** An Ed25519 key: 32 bytes in base64url. */
const KEY_PATTERN = /^[\w-]{43}$/;

/**
 * Resolves `--key` to a public key, fetching it if the value is a class server URL. Null if the option is
 * absent.
 */
export async function resolvePublicKey(
  option: string | undefined,
): Promise<Result<string | null, UsageError>> {
  if (option === undefined) return ok(null);
  if (KEY_PATTERN.test(option)) return ok(option);
  const remedy = 'Set --key to a public key or to the URL of the class server that hosted the exam.';
  if (!/^https?:\/\//.test(option)) return err({ message: `"${option}" is not a valid public key.`, remedy });
  try {
    const call = publicRoutes.getSigningKey();
    const address = new URL(call.url, option.endsWith('/') ? option : `${option}/`);
    const response = await fetch(address, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const key = call.response?.parse(await response.json()).key;
    if (key !== undefined && KEY_PATTERN.test(key)) return ok(key);
  } catch {
    // Network errors and invalid responses are reported below.
  }
  return err({ message: `No class server was found at ${option}.`, remedy });
}

/** Verifies the evidence signature, against the expected key if there is one, and describes the result. */
export function checkEvidenceSignature(
  evidence: ExamEvidence,
  expectedKey: string | null,
): { readonly isGood: boolean; readonly text: string } {
  if (evidence.version === 1) {
    const text = 'None. An unsigned file does not prove who took the exam.';
    return { isGood: expectedKey === null, text };
  }
  const { key, value } = evidence.signature;
  if (!isSignedBy(key, value, getSignaturePayload(evidence)))
    return { isGood: false, text: 'Invalid. The file was modified after it was signed.' };
  if (expectedKey === null)
    return { isGood: true, text: `Signed with key ${key}. Use --key to verify the signer.` };
  return expectedKey === key
    ? { isGood: true, text: 'Signed with the key that you specified.' }
    : { isGood: false, text: `Signed with key ${key}, which is not the key that you specified.` };
}

function isSignedBy(key: string, value: string, text: string): boolean {
  try {
    const publicKey = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: key }, format: 'jwk' });
    return verify(null, Buffer.from(text), publicKey, Buffer.from(value, 'base64url'));
  } catch {
    // A malformed key counts as an invalid signature.
    return false;
  }
}
