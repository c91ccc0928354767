import { defineConfig } from 'vitest/config';
import { contentPlugin } from '../../../scripts/vite/content-plugin.ts';
import { fastExportsPlugin } from '../../../scripts/vite/fast-exports-plugin.ts';
import { TEST_TIMEOUT_MS } from '../../support/timeouts.ts';
import { nextReleasePlugin } from './plugin.ts';

export default defineConfig({
  plugins: [nextReleasePlugin(), fastExportsPlugin(), contentPlugin()],
  test: {
    include: ['test/released/next-release/latest-scorm.ts', 'test/released/scorm.slow.test.ts'],
    testTimeout: TEST_TIMEOUT_MS,
    server: { deps: { external: [/\/released\/archive\//] } },
  },
});
