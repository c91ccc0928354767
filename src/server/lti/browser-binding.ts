import type { FastifyReply, FastifyRequest } from 'fastify';
import { hashToken, newId } from '../secrets.ts';
import { LOGIN_TIMEOUT_MS } from './verify-launch.ts';

/**
 * The browser script that saves the proof at login and posts it back at launch. A frame that is denied
 * storage uses its window name instead. Other sites can set that name, so it is ignored if storage works.
 */
export const BINDING_SCRIPT = `const { key, proof, next } = document.currentScript.dataset;
if (next) {
  try {
    sessionStorage.setItem(key, proof);
  } catch {
    window.name += key + proof;
  }
  location.replace(next);
} else {
  const [form] = document.forms;
  try {
    form.proof.value = sessionStorage.getItem(key) ?? '';
    sessionStorage.removeItem(key);
  } catch {
    [window.name, form.proof.value = ''] = window.name.split(key);
  }
  form.submit();
}
`;

const keyOf = (nonce: string): string => `lti-${nonce}`;
const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);
const acceptsHtml = ({ headers }: FastifyRequest): boolean => headers.accept?.includes('text/html') === true;

/**
 * Ties a launch to the browser that started it. At login, the browser receives a random proof whose hash is
 * the nonce. It returns the proof in a cookie or, where cookies are blocked, from session storage.
 */
export class BrowserBinding {
  private readonly address: URL;

  constructor(address: string) {
    this.address = new URL(address);
  }

  /** Gives the browser a proof and redirects the browser to the platform's login URL. */
  start(reply: FastifyReply, loginUrl: (nonce: string) => string): FastifyReply {
    const proof = newId();
    const nonce = hashToken(proof);
    this.setCookie(reply, nonce, proof, LOGIN_TIMEOUT_MS);
    const next = loginUrl(nonce);
    if (!acceptsHtml(reply.request)) return reply.redirect(next, 303);
    return this.sendPage(reply, { key: keyOf(nonce), proof, next });
  }

  /**
   * Checks the proof and deletes its cookie. `ask` means that the proof may still be in the browser's
   * storage.
   */
  verify(reply: FastifyReply, nonce: string, posted: string | undefined): 'valid' | 'invalid' | 'ask' {
    const { cookie = '', origin } = reply.request.headers;
    const prefix = `${keyOf(nonce)}=`;
    const stored = cookie
      .split(/; */)
      .find((one) => one.startsWith(prefix))
      ?.slice(prefix.length);
    // Any site can post a form, so only our own page may supply the proof.
    const proof = stored ?? (origin === this.address.origin ? posted : undefined);
    this.setCookie(reply, nonce, '', 0);
    if (proof !== undefined && hashToken(proof) === nonce) return 'valid';
    return posted === undefined && acceptsHtml(reply.request) ? 'ask' : 'invalid';
  }

  /** Has the browser post the launch again, with the proof from its storage. */
  ask(reply: FastifyReply, nonce: string, fields: Readonly<Record<string, string>>): FastifyReply {
    const inputs = Object.entries({ ...fields, proof: '' }).map(
      ([name, value]) => `<input type="hidden" name="${name}" value="${escapeHtml(value)}">`,
    );
    return this.sendPage(reply, { key: keyOf(nonce) }, `<form method="post">${inputs.join('')}</form>`);
  }

  private setCookie(reply: FastifyReply, nonce: string, value: string, lifetimeMs: number): void {
    const { protocol, pathname } = this.address;
    const crossSite = protocol === 'https:' ? '; Secure; SameSite=None; Partitioned' : '';
    const attributes = `Path=${pathname}lti/launch; Max-Age=${lifetimeMs / 1000}; HttpOnly${crossSite}`;
    reply.header('set-cookie', `${keyOf(nonce)}=${value}; ${attributes}`);
  }

  private sendPage(reply: FastifyReply, data: Readonly<Record<string, string>>, body = ''): FastifyReply {
    const attributes = Object.entries(data).map(([name, value]) => `data-${name}="${escapeHtml(value)}"`);
    // Set a referrer policy, because a proxy's "no-referrer" would make the browser hide the form's origin.
    const head = '<!doctype html><title>Cluster Room</title><meta name="referrer" content="same-origin">';
    return reply
      .headers({ 'cache-control': 'no-store', 'content-security-policy': "default-src 'self'" })
      .type('text/html; charset=utf-8')
      .send(`${head}${body}<script src="binding.js" ${attributes.join(' ')}></script>`);
  }
}
