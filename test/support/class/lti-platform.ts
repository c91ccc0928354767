import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import {
  createLocalJWKSet,
  exportJWK,
  generateKeyPair,
  importSPKI,
  type JWTPayload,
  jwtVerify,
  SignJWT,
} from 'jose';
import { Gradebook, type LmsProduct, type PostedScore } from '../lms/gradebook.ts';

const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';
export const DEEP_LINKING = 'https://purl.imsglobal.org/spec/lti-dl/claim/';
const REGISTRATION_TOKEN = 'registration-token';
const SCORE_SCOPE = 'https://purl.imsglobal.org/spec/lti-ags/scope/score';

/** A score that the platform accepted. */
export interface AcceptedScore extends PostedScore {
  readonly link: string;
}

/** Overrides for a default LTI launch. */
export interface LaunchOverrides {
  /** Replaces default claims. Set a claim to undefined to omit it. */
  readonly claims?: Readonly<Record<string, unknown>>;
  readonly state?: string;
  /** Signs the token with a key that is not in the platform's keyset. */
  readonly isForged?: boolean;
  readonly expires?: string;
}

const signingKeys = { own: generateKeyPair('RS256'), other: generateKeyPair('RS256') };

/** A mock LMS on the loopback address that implements LTI 1.3 and Assignment and Grade Services 2.0. */
export class LtiPlatform {
  readonly url: string;
  readonly scores: AcceptedScore[] = [];
  readonly clientId = 'cluster-room-1';
  /** The HTTP status with which to reject scores, or 0 to process them normally. */
  rejectionStatus = 0;
  /** The number of scores rejected so far. */
  rejectionCount = 0;
  readonly gradebook: Gradebook;
  /** Stores scores but answers like a proxy that has timed out. */
  losesResponses = false;
  /** Moodle does not download a keyset from a private address. */
  blocksKeyset = false;
  /** The tool's public key, if an administrator has pasted it. */
  pem: string | null = null;
  /** Applied to the launches of a real browser. */
  browserLaunch: LaunchOverrides = {};
  /** The cookie that each login has set, by state. */
  readonly cookies = new Map<string, string>();
  /** The verified claims of each deep linking response. */
  readonly selections: JWTPayload[] = [];
  /** The tool's description from each dynamic registration. */
  readonly registrations: unknown[] = [];
  /** Replaces fields of the OpenID configuration. */
  configuration: Readonly<Record<string, unknown>> = {};
  /** The path of each request that the platform has received. */
  readonly requests: string[] = [];
  private readonly tokenPath: string;
  private readonly tool: string;
  private readonly server = createServer((request, response) => {
    this.handleRequest(request, response).catch((error: unknown) =>
      response.writeHead(400).end(String(error)),
    );
  });
  private readonly port: number;

  /** @param tool The class server's URL. */
  constructor(port: number, tool: string, product: LmsProduct = 'moodle') {
    this.gradebook = new Gradebook(product);
    this.tokenPath = product === 'moodle' ? '/mod/lti/token.php' : '/login/oauth2/token';
    this.port = port;
    this.url = `http://127.0.0.1:${port}`;
    this.tool = tool;
  }

  /** Returns the LTI settings that register this platform with the class server. */
  settings() {
    const { url, clientId } = this;
    return {
      address: this.tool,
      platforms: [
        {
          issuer: url,
          clientId,
          deployments: ['1'],
          login: `${url}/auth?of=tool`,
          token: url + this.tokenPath,
          keys: `${url}/keys`,
        },
      ],
    };
  }

  /** Returns the URL that the administrator's browser opens to start a dynamic registration. */
  registrationUrl(invitation: string, token = REGISTRATION_TOKEN): string {
    const query = { openid_configuration: `${this.url}/configuration`, registration_token: token };
    return `${invitation}?${new URLSearchParams(query)}`;
  }

  /** Returns the overrides that turn a launch into an instructor's deep linking request. */
  deepLinking(settings: object = {}, roles = ['Instructor']): LaunchOverrides {
    const defaults = { accept_types: ['ltiResourceLink'], accept_multiple: true, data: 'opaque' };
    return {
      claims: {
        [`${CLAIM}message_type`]: 'LtiDeepLinkingRequest',
        [`${CLAIM}roles`]: roles,
        [`${CLAIM}resource_link`]: undefined,
        [`${DEEP_LINKING}deep_linking_settings`]: {
          ...defaults,
          deep_link_return_url: `${this.url}/selection`,
          ...settings,
        },
      },
    };
  }

  async open(): Promise<void> {
    await once(this.server.listen(this.port, '127.0.0.1'), 'listening');
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((done) => this.server.close(done));
  }

  /** Initiates a login as the learner's browser would. Returns the tool's redirect to the platform. */
  async logIn(fields: Readonly<Record<string, string>> = {}): Promise<Response> {
    const query = new URLSearchParams({
      iss: this.url,
      client_id: this.clientId,
      lti_deployment_id: '1',
      login_hint: 'hint 7',
      lti_message_hint: 'link',
      target_link_uri: this.tool,
      ...fields,
    });
    const response = await fetch(`${this.tool}lti/login?${query}`, { redirect: 'manual' });
    const state = new URL(response.headers.get('location') ?? this.url).searchParams.get('state');
    this.cookies.set(state ?? '', response.headers.get('set-cookie')?.split(';')[0] ?? '');
    return response;
  }

  /** Creates the signed ID token for the tool's authentication request. */
  async sign(
    nonce: string,
    { claims = {}, isForged = false, expires = '5m' }: LaunchOverrides,
  ): Promise<string> {
    const { privateKey } = await (isForged ? signingKeys.other : signingKeys.own);
    const payload: JWTPayload = {
      iss: this.url,
      aud: this.clientId,
      sub: 'learner-1',
      nonce,
      [`${CLAIM}message_type`]: 'LtiResourceLinkRequest',
      [`${CLAIM}roles`]: ['http://purl.imsglobal.org/vocab/lis/v2/membership#Learner'],
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}deployment_id`]: '1',
      [`${CLAIM}target_link_uri`]: this.tool,
      [`${CLAIM}resource_link`]: { id: 'link-1', title: 'Somebody else’s cluster' },
      [`${CLAIM}custom`]: { level: '06-somebody-elses-cluster' },
      'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
        scope: [SCORE_SCOPE],
        lineitem: `${this.url}/items/link-1?type=3`,
      },
      ...claims,
    };
    return new SignJWT(payload)
      .setProtectedHeader({ alg: 'RS256', kid: 'own' })
      .setIssuedAt()
      .setExpirationTime(expires)
      .sign(privateKey);
  }

  /** Performs a complete launch and returns the tool's final response. */
  async launch(overrides: LaunchOverrides = {}): Promise<Response> {
    const authParams = new URL((await this.logIn()).headers.get('location') ?? '').searchParams;
    const token = await this.sign(authParams.get('nonce') ?? '', overrides);
    return this.post(token, overrides.state ?? authParams.get('state') ?? '');
  }

  post(token: string, state: string): Promise<Response> {
    const body = new URLSearchParams({ id_token: token, state });
    const headers = { cookie: this.cookies.get(state) ?? '' };
    return fetch(`${this.tool}lti/launch`, { method: 'POST', headers, body, redirect: 'manual' });
  }

  private async handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? '', this.url);
    const reply = (status: number, value: unknown) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
    this.requests.push(pathname);
    if (pathname === '/configuration' || pathname === '/register') {
      reply(...(await this.handleRegistration(request)));
    } else if (pathname === '/selection') {
      const jwt = new URLSearchParams(await text(request)).get('JWT') ?? '';
      this.selections.push(await this.verifyToolMessage(jwt, this.url, 'nonce'));
      response.writeHead(200, { 'content-type': 'text/html' }).end('<title>Course</title>Content added');
    } else if (pathname === '/course') {
      const query = new URLSearchParams({ iss: this.url, login_hint: 'learner', target_link_uri: this.tool });
      response
        .writeHead(200, { 'content-type': 'text/html' })
        .end(
          `<title>Course</title><iframe src="${this.tool}lti/login?${query}" width="1300" height="800"></iframe>`,
        );
    } else if (pathname === '/auth') {
      const token = await this.sign(searchParams.get('nonce') ?? '', this.browserLaunch);
      const field = (name: string, value: string) => `<input type="hidden" name="${name}" value="${value}">`;
      response
        .writeHead(200, { 'content-type': 'text/html' })
        .end(
          `<form method="post" action="${searchParams.get('redirect_uri')}">${field('id_token', token)}${field('state', searchParams.get('state') ?? '')}</form><script>document.forms[0].submit()</script>`,
        );
    } else if (pathname === '/keys') {
      const jwk = await exportJWK((await signingKeys.own).publicKey);
      reply(200, { keys: [{ ...jwk, kid: 'own', alg: 'RS256', use: 'sig' }] });
    } else if (pathname === this.tokenPath && this.blocksKeyset && this.pem === null) {
      // Moodle answers with a complete error page.
      const page = `<nav>${'Home '.repeat(200)}</nav><p class="errormessage">The keyset URL is blocked</p>`;
      response.writeHead(404, { 'content-type': 'text/html' }).end(page);
    } else if (pathname === this.tokenPath) {
      await this.checkAssertion(new URLSearchParams(await text(request)));
      reply(200, { access_token: `token-${randomUUID()}`, token_type: 'Bearer', expires_in: 3600 });
    } else if (/^\/items\/[^/]+\/scores$/.test(pathname) && searchParams.get('type') === '3') {
      const { authorization = '', 'content-type': type } = request.headers;
      if (!authorization.startsWith('Bearer token-')) reply(401, {});
      else if (type !== 'application/vnd.ims.lis.v1.score+json') reply(415, {});
      else if (this.rejectionStatus !== 0) {
        this.rejectionCount += 1;
        reply(this.rejectionStatus, {});
      } else {
        reply(...this.recordScore(pathname.split('/')[2] ?? '', JSON.parse(await text(request))));
      }
    } else reply(404, {});
  }

  private recordScore(link: string, score: PostedScore): readonly [status: number, body: unknown] {
    const rejection = this.gradebook.post(link, score);
    if (rejection !== null) {
      this.rejectionCount += 1;
      return [rejection.status, rejection];
    }
    this.scores.push({ ...score, link });
    return [this.losesResponses ? 504 : 200, {}];
  }

  private async handleRegistration(request: IncomingMessage): Promise<readonly [number, unknown]> {
    const [{ login, token, keys } = {}] = this.settings().platforms;
    const endpoints = { authorization_endpoint: login, token_endpoint: token, jwks_uri: keys };
    const registration = { issuer: this.url, registration_endpoint: `${this.url}/register` };
    if (request.method === 'GET') return [200, { ...endpoints, ...registration, ...this.configuration }];
    if (request.headers.authorization !== `Bearer ${REGISTRATION_TOKEN}`) return [401, 'invalid token'];
    this.registrations.push(JSON.parse(await text(request)));
    return [200, { client_id: this.clientId }];
  }

  /** Verifies a message from the tool against its pasted public key or published keyset. */
  private async verifyToolMessage(jwt: string, audience: string, claim: string): Promise<JWTPayload> {
    const { pem } = this;
    const keys =
      pem !== null
        ? () => importSPKI(pem, 'RS256')
        : createLocalJWKSet(await (await fetch(`${this.tool}lti/keys`)).json());
    const options = { issuer: this.clientId, audience, requiredClaims: ['exp', 'iat', claim] };
    return (await jwtVerify(jwt, keys, options)).payload;
  }

  private async checkAssertion(form: URLSearchParams): Promise<void> {
    const assertion = form.get('client_assertion') ?? '';
    const { sub } = await this.verifyToolMessage(assertion, this.url + this.tokenPath, 'jti');
    const isValid =
      sub === this.clientId &&
      form.get('grant_type') === 'client_credentials' &&
      form.get('client_assertion_type') === 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer' &&
      form.get('scope') === SCORE_SCOPE;
    if (!isValid) throw new Error('Invalid access token request');
  }
}
