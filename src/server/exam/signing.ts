import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import type { HeldEvidence } from '#exam';
import type { ClassStore } from '../store/class-store.ts';

/** The key with which the server signs evidence files. */
export interface SigningKey {
  /** The 32-byte Ed25519 public key, in base64url. */
  readonly open: string;
  sign(text: string): HeldEvidence['signature'];
}

const newKey = (): string =>
  generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;

/**
 * Loads or creates the key. It is stored in the database, so all servers share it and it survives restarts.
 */
export async function signingKey(store: ClassStore): Promise<SigningKey> {
  const secret = createPrivateKey(await store.fact('examKey', newKey));
  const open = String(createPublicKey(secret).export({ format: 'jwk' }).x);
  return {
    open,
    sign: (text) => ({ key: open, value: sign(null, Buffer.from(text), secret).toString('base64url') }),
  };
}
