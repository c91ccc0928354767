import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { expect, it } from 'vitest';
import { licenseNotices } from '../../../scripts/vite/license-notices.ts';
import { createTempDataFolder } from '../cli/data-folder.ts';

/** Builds an app in which only a worker uses a library. */
async function noticesFor(libraryFiles: Readonly<Record<string, string>>): Promise<string> {
  const { folder: root } = createTempDataFolder({
    'main.js': "new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });",
    'worker.js': "import 'library';",
    'node_modules/library/package.json': '{ "name": "library", "version": "1.0.0", "license": "Apache-2.0" }',
    'node_modules/library/index.js': 'postMessage(1);',
    ...libraryFiles,
  });
  const { emit, collect } = licenseNotices();
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [emit],
    worker: { plugins: () => [collect()] },
    build: { rolldownOptions: { input: join(root, 'main.js') } },
  });
  return readFileSync(join(root, 'dist/third-party-licenses.txt'), 'utf8');
}

it('includes the license and notice of a library that only a worker uses', async () => {
  const notices = await noticesFor({
    'node_modules/library/LICENSE': 'Terms',
    'node_modules/library/NOTICE.md': 'Attribution',
  });
  expect(notices).toMatch(/library 1\.0\.0 \(Apache-2\.0\)\n=+\n\nTerms\n\nAttribution/);
});

it('fails the build if a bundled library has no license file', async () => {
  await expect(noticesFor({})).rejects.toThrow('library is bundled');
});
