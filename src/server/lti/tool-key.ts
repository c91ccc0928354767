import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { calculateJwkThumbprint, type JWK } from 'jose';
import type { ClassStore } from '../store/class-store.ts';

const BITS = 2048;

/** The key pair with which the server authenticates to platforms. */
export interface ToolKey {
  readonly id: string;
  readonly secret: KeyObject;
  /** The public key. */
  readonly open: JWK;
  /** The public key in PEM format, for platforms that cannot download the keyset. */
  readonly pem: string;
}

const newKey = (): string =>
  generateKeyPairSync('rsa', { modulusLength: BITS }).privateKey.export({
    type: 'pkcs8',
    format: 'pem',
  }) as string;

/** Loads or creates the LTI tool's RSA key pair. All servers share it through the database. */
export async function loadToolKey(store: ClassStore): Promise<ToolKey> {
  const secret = createPrivateKey(await store.getOrCreateSetting('ltiKey', newKey));
  const jwk = createPublicKey(secret).export({ format: 'jwk' }) as JWK;
  const id = await calculateJwkThumbprint(jwk);
  const pem = createPublicKey(secret).export({ type: 'spki', format: 'pem' }) as string;
  return { id, secret, pem, open: { ...jwk, kid: id, alg: 'RS256', use: 'sig' } };
}
