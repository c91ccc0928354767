import { createRemoteJWKSet, customFetch, type JWTPayload, type JWTVerifyGetKey, SignJWT } from 'jose';
import { newId } from '../secrets.ts';
import { callPlatform, describeResponse } from './call-platform.ts';
import type { Platform } from './platforms.ts';
import type { ToolKey } from './tool-key.ts';

export const SCORE_SCOPE = 'https://purl.imsglobal.org/spec/lti-ags/scope/score';
/** An access token is renewed this long before it expires. */
const EXPIRY_MARGIN_MS = 60_000;

/** An error response to a score request. */
export class ScoreRequestError extends Error {
  readonly status: number;

  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

/**
 * Makes the server's requests to a platform: fetching its keys, getting an access token and posting scores.
 */
export class LtiClient {
  readonly platform: Platform;
  /** The public keys that verify the platform's launches. */
  readonly keys: JWTVerifyGetKey;
  private readonly toolKey: ToolKey;
  private token = { value: '', until: 0 };

  constructor(platform: Platform, toolKey: ToolKey) {
    this.platform = platform;
    this.toolKey = toolKey;
    this.keys = createRemoteJWKSet(new URL(platform.keys), { [customFetch]: callPlatform });
  }

  async sendScore(lineItem: string, score: object): Promise<void> {
    const token = Date.now() < this.token.until ? this.token.value : await this.requestToken();
    const address = new URL(lineItem);
    address.pathname = `${address.pathname.replace(/\/$/, '')}/scores`;
    const response = await callPlatform(address.href, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/vnd.ims.lis.v1.score+json',
      },
      body: JSON.stringify(score),
    });
    if (response.ok) return;
    if (response.status === 401) this.token.until = 0;
    throw new ScoreRequestError(await describeResponse(response, token), response.status);
  }

  /** Signs a short-lived message from this tool to the platform. */
  sign(claims: JWTPayload): Promise<string> {
    return new SignJWT(claims)
      .setProtectedHeader({ alg: 'RS256', kid: this.toolKey.id, typ: 'JWT' })
      .setIssuer(this.platform.clientId)
      .setIssuedAt()
      .setExpirationTime('5m')
      .sign(this.toolKey.secret);
  }

  async requestToken(): Promise<string> {
    const { clientId, token: address, audience = address } = this.platform;
    const assertion = await this.sign({ sub: clientId, aud: audience, jti: newId() });
    const response = await callPlatform(address, {
      method: 'POST',
      body: new URLSearchParams({
        grant_type: 'client_credentials',
        client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
        client_assertion: assertion,
        scope: SCORE_SCOPE,
      }),
    });
    if (!response.ok)
      throw new Error(
        `The access token request failed with ${await describeResponse(response, assertion)}. If the platform cannot download this server's keyset, register the PEM key from /lti/key.pem instead`,
      );
    const body = (await response.json()) as {
      readonly access_token?: unknown;
      readonly expires_in?: unknown;
    };
    if (typeof body.access_token !== 'string')
      throw new Error('The response contains no access token. Check "token" in lti.json');
    const lifetimeMs = (Number(body.expires_in) || 0) * 1000 - EXPIRY_MARGIN_MS;
    this.token = { value: body.access_token, until: Date.now() + lifetimeMs };
    return body.access_token;
  }
}
