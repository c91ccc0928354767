/** The parts of the service worker global scope used here. The standard types conflict with the DOM types. */
interface WorkerScope {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: ExtendableEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
}

interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}

interface FetchEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/**
 * The service worker. This file is compiled on its own, so it cannot import anything.
 *
 * It caches the build's files for offline use. The page itself is fetched network-first, so a new build
 * appears on the next visit. An open page continues to use the cached files of its own build.
 */
export function runServiceWorker(build: string, files: readonly string[]): void {
  const worker = self as unknown as WorkerScope;
  const { scope } = worker.registration;
  // Include the scope, because one server can host several copies of the game in different folders.
  const prefix = `cluster-room ${scope} `;
  const timeoutMs = 5000;
  // An asset's name identifies its content.
  const isImmutable = (url: string) => url.startsWith(`${scope}assets/`);
  const isArchive = (name: string) => name.startsWith('assets/archive/');
  // Some hosts, such as IIS, do not serve a file type that they do not know. The game works without these.
  const isWithheld = ({ status }: Response, name: string) =>
    status === 404 && /\.(?:webp|svg|wav|woff2)$/.test(name);
  const findCached = (url: string) => caches.match(url, { ignoreVary: true });
  // A class server forbids storing the files that have answer keys, and withholds them during an exam.
  const isSecret = ({ headers }: Response) => headers.get('Cache-Control') === 'no-store';

  /** Whether this build's cached page came from a class server, which marks it. */
  async function isOnClassServer(): Promise<boolean> {
    const page = await (await caches.open(prefix + build)).match(scope, { ignoreVary: true });
    return page !== undefined && (await page.text()).includes('<html data-class');
  }

  async function cacheFiles(): Promise<void> {
    // Only a browser that has run an earlier build can hold saves that need an archived release.
    const isUpgrade = (await caches.keys()).some(
      (name) => name.startsWith(prefix) && name !== prefix + build,
    );
    const cache = await caches.open(prefix + build);
    let hasSecrets = false;
    // Download sequentially to leave bandwidth for the running game.
    for (const file of files.filter((name) => isUpgrade || !isArchive(name))) {
      const url = scope + file;
      // Only the server can tell whether an archived file has answer keys.
      const canReuse = isImmutable(url) && !(hasSecrets && isArchive(file));
      const response =
        (canReuse ? await findCached(url) : undefined) ?? (await fetch(url, { cache: 'no-cache' }));
      if (hasSecrets && isSecret(response)) await response.body?.cancel();
      else if (response.ok) await cache.put(url, response);
      else if (!isWithheld(response, file)) throw new Error(`${response.status}: ${url}`);
      // The page is the first file.
      if (url === scope) hasSecrets = await isOnClassServer();
    }
    await worker.skipWaiting();
  }

  /**
   * Deletes old caches, except that of the previous build, which open pages may still need. On a class server, that
   * one is deleted too, because it can hold answer keys.
   */
  async function dropOldBuilds(): Promise<void> {
    const builds = (await caches.keys()).filter((name) => name.startsWith(prefix) && name !== prefix + build);
    const outdated = (await isOnClassServer()) ? builds : builds.slice(0, -1);
    await Promise.all(outdated.map((name) => caches.delete(name)));
    await worker.clients.claim();
  }

  async function networkFirst(request: Request, url: string): Promise<Response> {
    const cache = await caches.open(prefix + build);
    const cached = await cache.match(url, { ignoreVary: true });
    const fetched = fetch(request);
    if (cached === undefined) return fetched;
    const timeout = new Promise<Response>((resolve) => setTimeout(resolve, timeoutMs, cached));
    return Promise.race([fetched.catch(() => cached), timeout]);
  }

  worker.addEventListener('install', (event) => event.waitUntil(cacheFiles()));
  worker.addEventListener('activate', (event) => event.waitUntil(dropOldBuilds()));
  worker.addEventListener('fetch', (event) => {
    const { request } = event;
    const [url = ''] = request.url.split(/[?#]/);
    const isPage = request.mode === 'navigate' && [scope, `${scope}index.html`].includes(url);
    if (isPage) event.respondWith(networkFirst(request, scope));
    else if (request.method !== 'GET' || request.mode === 'navigate' || url === scope) return;
    else if (isImmutable(url))
      event.respondWith(findCached(url).then((response) => response ?? fetch(request)));
    else if (files.includes(url.slice(scope.length))) event.respondWith(networkFirst(request, url));
  });
}
