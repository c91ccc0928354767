import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { unzipSync } from 'fflate';

const API = {
  '1.2': ['scorm12', 'Scorm12API', 'API'],
  '2004': ['scorm2004', 'Scorm2004API', 'API_1484_11'],
} as const;
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  js: 'text/javascript',
  css: 'text/css',
  html: 'text/html',
  svg: 'image/svg+xml',
};

/** The SCORM data that the LMS stores for a learner. */
export interface StoredScormData {
  readonly cmi: Readonly<Record<string, unknown>>;
}

/**
 * A mock LMS with one package and one learner. Its page provides the SCORM API and loads the package in a
 * frame.
 */
export class LmsServer {
  stored: StoredScormData | null = null;
  /** While true, commits fail and their data is discarded. */
  isDown = false;
  /** The mode of the next launch. */
  mode: 'normal' | 'review' | 'browse' = 'normal';
  /** The errors that the SCORM API reported to the package. */
  readonly errors: unknown[] = [];
  /** The requested paths that the package does not contain. */
  readonly missing: string[] = [];
  private readonly files: Readonly<Record<string, Uint8Array>>;
  private readonly version: keyof typeof API;
  private readonly server = createServer((request, response) => {
    this.handleRequest(request, response).catch((error: unknown) => {
      // A page that closes during a commit sends only part of it, and an LMS stores none of that.
      if (!request.readableAborted) throw error;
    });
  });

  constructor(zip: Uint8Array, version: keyof typeof API) {
    this.files = unzipSync(zip);
    this.version = version;
  }

  open(): Promise<void> {
    return new Promise((done) => this.server.listen(0, '127.0.0.1', done));
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private async handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = (request.url ?? '/').replace(/[?#].*/, '');
    if (request.method === 'POST') {
      const sent = await json(request);
      if (path === '/error') this.errors.push(sent);
      else if (this.isDown) return void response.writeHead(503).end();
      else this.stored = sent as StoredScormData;
      return void response
        .writeHead(200, { 'Content-Type': 'application/json' })
        .end('{"result":true,"errorCode":0}');
    }
    const body =
      path === '/'
        ? this.page()
        : path === '/api.js'
          ? readFileSync(`node_modules/scorm-again/dist/esm/${API[this.version][0]}.js`)
          : this.files[decodeURI(path.slice('/package/'.length))];
    const isInPackage = path.startsWith('/package/');
    if (body === undefined) {
      if (isInPackage) this.missing.push(path);
      return void response.writeHead(404).end();
    }
    if (isInPackage)
      response.setHeader('Content-Security-Policy', "default-src 'self'; img-src 'self' data:");
    const contentType =
      CONTENT_TYPES[path === '/' ? 'html' : (path.split('.').at(-1) ?? '')] ?? 'application/octet-stream';
    response.writeHead(200, { 'Content-Type': contentType }).end(body);
  }

  private page(): string {
    const [, name, globalName] = API[this.version];
    const stored = JSON.stringify(this.stored).replaceAll('<', '\\u003c');
    return `<!doctype html><title>Learning platform</title><link rel="icon" href="data:,">
<style>html, body { height: 100%; margin: 0 } iframe { width: 100%; height: 100%; border: 0; display: block }</style>
<script type="module">
  import { ${name} } from './api.js';
  const api = new ${name}({ lmsCommitUrl: './commit', logLevel: 5 });
  const kept = ${stored};
  if (kept !== null) api.loadFromJSON(kept);
  (api.cmi.core ?? api.cmi).entry = kept === null ? 'ab-initio' : 'resume';
  Object.assign(api.cmi.core ?? api.cmi, { ${this.version === '1.2' ? 'lesson_mode' : 'mode'}: '${this.mode}' });
  const originalThrow = api.throwSCORMError;
  api.throwSCORMError = (...error) => {
    fetch('./error', { method: 'POST', body: JSON.stringify(error) });
    return originalThrow.apply(api, error);
  };
  window.${globalName} = api;
  document.body.append(Object.assign(document.createElement('iframe'), { src: './package/index.html' }));
</script>`;
  }
}
