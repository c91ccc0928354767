import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Configuration for the rack room benchmark page, which is not shipped with the game. */
export default defineConfig({
  root: here('.'),
  base: './',
  publicDir: here('../../../public'),
  server: { host: '127.0.0.1', port: 5202, strictPort: true, fs: { allow: [here('../../..')] } },
  preview: { host: '127.0.0.1', port: 5202, strictPort: true },
  build: {
    outDir: here('../../../.cache/room-bench'),
    emptyOutDir: true,
    target: 'es2023',
    rolldownOptions: { input: { room: here('room.html') } },
  },
});
