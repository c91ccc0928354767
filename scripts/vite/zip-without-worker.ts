import { type Zippable, zipSync } from 'fflate';

/**
 * Replaces the ZIP step of `write-excel-file`, which compresses large sheets in a `blob:` worker. The Content
 * Security Policy blocks such workers.
 */
// biome-ignore lint/style/noDefaultExport: the replaced module has a default export
export default async function zipWithoutWorker(files: Zippable): Promise<ArrayBufferLike> {
  return zipSync(files).buffer;
}
