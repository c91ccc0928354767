import { defineConfig } from 'vitest/config';
import { contentPlugin } from '../../../scripts/vite/content-plugin.ts';
import { fastExportsPlugin } from '../../../scripts/vite/fast-exports-plugin.ts';
import { nextReleasePlugin } from './plugin.ts';

export default defineConfig({
  plugins: [nextReleasePlugin(), fastExportsPlugin(), contentPlugin()],
  test: {
    include: ['test/released/scorm.slow.test.ts'],
    testTimeout: 300_000,
    server: { deps: { external: [/\/released\/archive\//] } },
  },
});
