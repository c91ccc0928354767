import { reloadForWant } from './updates/new-build.ts';

/** Files that are there or on their way, by address; what failed is not in it. */
const files = new Map<string, Promise<void>>();

/**
 * Every `import()` of the built game goes through here (`scripts/vite/lazy-imports.ts`). Some browsers keep it for good that a
 * module could not be fetched, and refuse it from then on without a request. So a running game fetches its files, and
 * those that they import, as data, which can be tried again, and asks for the module when all are there. When the server
 * has a new build, whose files have other names, the page is loaded anew.
 *
 * @param paths relative to `importer`, style sheets among them
 * @throws when a file does not arrive; the next call asks for it anew
 */
export async function importFetched<Module>(
  load: () => Promise<Module>,
  paths: readonly string[] | undefined,
  importer: string,
): Promise<Module> {
  if (files.size === 0) for (const href of filesOfPage()) files.set(href, Promise.resolve());
  try {
    await Promise.all((paths ?? []).map((path) => fetchOnce(new URL(path, importer).href)));
    return await load();
  } catch (problem) {
    // Nobody has to see a fault while the page goes.
    if (await reloadForWant()) return new Promise(() => {});
    throw problem;
  }
}

/** What the page itself has asked for. */
function filesOfPage(): readonly string[] {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel=modulepreload], link[rel=stylesheet]');
  return Array.from(links, ({ href }) => href);
}

function fetchOnce(href: string): Promise<void> {
  const begun = files.get(href);
  if (begun !== undefined) return begun;
  const fetched = href.endsWith('.css') ? addStyles(href) : fetchScript(href);
  files.set(href, fetched);
  fetched.catch(() => files.delete(href));
  return fetched;
}

async function fetchScript(href: string): Promise<void> {
  // Before anything is shown there is nobody who could try again, and each way to the server would be waited for.
  if (document.getElementById('app')?.hasChildNodes() === true) {
    const response = await fetch(href);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}: ${href}`);
    // Only what was read to its end is kept by the browser.
    await response.arrayBuffer();
  }
  document.head.append(linkTo(href, 'modulepreload'));
}

function addStyles(href: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const link = linkTo(href, 'stylesheet');
    link.addEventListener('load', () => resolve());
    link.addEventListener('error', () => {
      link.remove();
      reject(new Error(`No style sheet: ${href}`));
    });
    document.head.append(link);
  });
}

function linkTo(href: string, rel: 'modulepreload' | 'stylesheet'): HTMLLinkElement {
  return Object.assign(document.createElement('link'), { rel, crossOrigin: '', href });
}
