import type { Plugin } from 'vite';

/** A fragment of a package's source code and its replacement. */
type Patch = readonly [found: string, instead: string];

/**
 * React Aria injects two style elements, which violate `Content-Security-Policy: default-src 'self'`. Its only
 * supported remedy is a nonce, which a static host or an LMS cannot generate. Constructed style sheets are
 * allowed. Keys are file path suffixes.
 */
const PATCHES: Readonly<Record<string, readonly Patch[]>> = {
  // The CSS rule that this code would inject is in `src/ui/theme/base.css`.
  'interactions/usePress.mjs': [["if (!domRef || process.env.NODE_ENV === 'test') return;", 'return;']],
  'overlays/usePreventScroll.mjs': [
    ["let style = document.createElement('style');", 'let style = new CSSStyleSheet();'],
    ['if (nonce) style.nonce = nonce;', ''],
    ['style.textContent = `', 'style.replaceSync(`'],
    ['}`.trim();', '}`);'],
    ['document.head.prepend(style);', 'document.adoptedStyleSheets.push(style);'],
    [
      'style.remove();',
      'document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== style);',
    ],
  ],
};

/** Makes the build work under a strict Content Security Policy. Fails if a patch no longer applies. */
export function strictCspPlugin(): Plugin {
  const unpatched = new Set(Object.keys(PATCHES));
  return {
    name: 'strict-policy',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: /(?:usePress|usePreventScroll)\.mjs$/ },
      handler: (code, id) => {
        const name = Object.keys(PATCHES).find((end) => id.replaceAll('\\', '/').endsWith(end));
        if (name === undefined) return null;
        unpatched.delete(name);
        return (PATCHES[name] ?? []).reduce((text, [found, instead]) => {
          if (!text.includes(found)) throw new Error(`strict-policy: ${name} does not contain ${found}`);
          return text.replace(found, instead);
        }, code);
      },
    },
    buildEnd(error) {
      if (error === undefined && unpatched.size > 0)
        throw new Error(`strict-policy: the build does not include ${[...unpatched].join(', ')}`);
    },
  };
}
