import { reloadIfOutdated } from './platform/updates/new-build.ts';

/** Pending and completed downloads by URL. Failed downloads are removed. */
const files = new Map<string, Promise<void>>();

/**
 * Wraps every `import()` in the production build (`scripts/vite/lazy-imports.ts`). Some browsers cache a
 * failed module load and never request the module again. This function therefore downloads the module and its
 * dependencies with `fetch`, which can be retried, before importing it. If the files are missing because a
 * new build was deployed, it reloads the page.
 *
 * @param paths Script and style sheet paths, relative to `importer`.
 * @throws If a download fails. The next call retries it.
 */
export async function importFetched<Module>(
  load: () => Promise<Module>,
  paths: readonly string[] | undefined,
  importer: string,
): Promise<Module> {
  if (files.size === 0) for (const href of listLinkedFiles()) files.set(href, Promise.resolve());
  try {
    await Promise.all((paths ?? []).map((path) => fetchOnce(new URL(path, importer).href)));
    return await load();
  } catch (error) {
    // Never resolve, so that no error appears while the page reloads.
    if (await reloadIfOutdated()) return new Promise(() => {});
    throw error;
  }
}

/** Returns the URLs of the modules and style sheets that the document already links to. */
function listLinkedFiles(): readonly string[] {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel=modulepreload], link[rel=stylesheet]');
  return Array.from(links, ({ href }) => href);
}

function fetchOnce(href: string): Promise<void> {
  const existing = files.get(href);
  if (existing !== undefined) return existing;
  const fetched = href.endsWith('.css') ? addStyles(href) : fetchScript(href);
  files.set(href, fetched);
  fetched.catch(() => files.delete(href));
  return fetched;
}

async function fetchScript(href: string): Promise<void> {
  // Skip the fetch during startup: there is no interface to retry from, and it would add a round trip.
  if (document.getElementById('app')?.hasChildNodes() === true) {
    const response = await fetch(href);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}: ${href}`);
    // The browser caches a response only if its body is read completely.
    await response.arrayBuffer();
  }
  document.head.append(createLink(href, 'modulepreload'));
}

function addStyles(href: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const link = createLink(href, 'stylesheet');
    link.addEventListener('load', () => resolve());
    link.addEventListener('error', () => {
      link.remove();
      reject(new Error(`Could not load style sheet: ${href}`));
    });
    document.head.append(link);
  });
}

function createLink(href: string, rel: 'modulepreload' | 'stylesheet'): HTMLLinkElement {
  return Object.assign(document.createElement('link'), { rel, crossOrigin: '', href });
}
