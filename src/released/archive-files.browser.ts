/** The build copies the folder next to the scripts, so this URL is the same as in the sources. */
const locate = (name: string): string =>
  new URL(/* @vite-ignore */ `./archive/${name}`, import.meta.url).href;

let importCount = 0;

export function importArchivedModule(name: string): Promise<unknown> {
  // Some browsers never retry a module URL that has failed. A new fragment makes it a different module.
  const url = `${locate(name)}#${importCount++}`;
  return import(/* @vite-ignore */ url);
}

export async function readArchivedJson(name: string): Promise<unknown> {
  const { ok, status, body, url } = await fetch(locate(name));
  if (!ok || body === null) throw new Error(`Could not download ${url}: status ${status}`);
  return new Response(body.pipeThrough(new DecompressionStream('gzip'))).json();
}
