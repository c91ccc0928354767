import { mergeConfig } from 'vite';
import game from '../../../vite.config.ts';
import { nextReleasePlugin } from './plugin.ts';

export default mergeConfig(game, {
  plugins: [nextReleasePlugin()],
  worker: { plugins: () => [nextReleasePlugin()] },
});
