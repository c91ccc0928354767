import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import sirv from 'sirv';
import { DISK_COPY_PATH } from '#files';
import { negotiateLanguage } from '#i18n/languages';
import { PAGE_HEADERS } from '../../src/cli/game-server.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import type { BuildProgress } from './build-process.ts';
import { PAGE_FILES, renderProgressPage } from './progress-page.tsx';

/** Serves the progress page while `getProgress` returns a running or failed build, and otherwise the game. */
export function createProgressHandler(
  getProgress: () => BuildProgress | null,
  serveGameFile: RequestListener,
): RequestListener {
  const serveSourceFile = sirv(productRoot, { dev: true });
  const servePublicFile = sirv(join(productRoot, 'public'), { dev: true });
  return (request, response) => {
    const progress = getProgress();
    // A page that was sent just before the build finished still needs its files.
    if (PAGE_FILES.includes(request.url ?? '')) return serveSourceFile(request, response);
    // A page from the previous build can still be open, and keeps its copy on disk up to date.
    if (progress === null || request.url?.startsWith(`/${DISK_COPY_PATH}`))
      return serveGameFile(request, response);
    servePublicFile(request, response, () => {
      // Browsers list their languages in order of preference.
      const language = negotiateLanguage(request.headers['accept-language']?.split(/\s*[,;]\s*/) ?? []);
      // The status keeps the service worker from caching the page, and an open game from seeing a new build.
      response
        .writeHead(503, { ...PAGE_HEADERS, 'Cache-Control': 'no-store' })
        .end(renderProgressPage(progress, language));
    });
  };
}
