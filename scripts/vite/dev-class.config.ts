import { defineConfig, mergeConfig } from 'vite';
import base from '../../vite.config.ts';

/** Set by `dev-class.ts`. */
const target = process.env['CLASS_SERVER_URL'];
if (target === undefined) throw new Error('CLASS_SERVER_URL is not set. Run "npm run dev:class".');

export default mergeConfig(
  base,
  defineConfig({
    // The instructor password is printed only once, so it must stay on screen.
    clearScreen: false,
    plugins: [
      {
        // In production, the class server adds this attribute to enable the class links.
        name: 'class-marker',
        transformIndexHtml: (html) => html.replace('<html', '<html data-class=""'),
      },
    ],
    server: {
      strictPort: true,
      proxy: { '/class/': { target, ws: true }, '/lti/': { target } },
      watch: { ignored: ['**/.cache/dev-class/**'] },
    },
  }),
);
