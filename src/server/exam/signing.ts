import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import type { SignedExamEvidence } from '#exam';
import type { ClassStore } from '../store/class-store.ts';

/** The key with which the server signs evidence files. */
export interface SigningKey {
  /** The 32-byte Ed25519 public key, in base64url. */
  readonly open: string;
  sign(text: string): SignedExamEvidence['signature'];
}

const newKey = (): string =>
  generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;

/** Loads or creates the key that signs exam evidence. All servers share it through the database. */
export async function loadSigningKey(store: ClassStore): Promise<SigningKey> {
  const privateKey = createPrivateKey(await store.getOrCreateSetting('examKey', newKey));
  const publicKey = String(createPublicKey(privateKey).export({ format: 'jwk' }).x);
  return {
    open: publicKey,
    sign: (text) => ({
      key: publicKey,
      value: sign(null, Buffer.from(text), privateKey).toString('base64url'),
    }),
  };
}
