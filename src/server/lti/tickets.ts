import { createHash } from 'node:crypto';
import { EncryptJWT, jwtDecrypt } from 'jose';
import { HttpError } from '../http/requests.ts';

/**
 * Carries the outcome of a verified launch through the browser to a later request, on any server. Tickets are
 * encrypted because they appear in URLs, and a platform's return URL can contain its session key.
 */
export class Tickets<Content> {
  private readonly key: Uint8Array;
  private readonly lifetimeMs: number;

  /** A ticket is valid only for the `purpose` for which it was issued. */
  constructor(secret: string, purpose: string, lifetimeMs: number) {
    this.key = createHash('sha256').update(`ticket ${purpose} ${secret}`).digest();
    this.lifetimeMs = lifetimeMs;
  }

  issue(content: Content): Promise<string> {
    return new EncryptJWT({ content })
      .setProtectedHeader({ alg: 'dir', enc: 'A256GCM' })
      .setExpirationTime(new Date(Date.now() + this.lifetimeMs))
      .encrypt(this.key);
  }

  /** Returns a ticket's content, or rejects the request if the ticket is invalid or has expired. */
  async read(ticket: string): Promise<Content> {
    try {
      return (await jwtDecrypt<{ content: Content }>(ticket, this.key)).payload.content;
    } catch {
      throw new HttpError(401, 'launchExpired');
    }
  }
}
