import type { Plugin } from 'vite';

const STRING_LITERAL = String.raw`(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")`;
const CALL = String.raw`describe\(\s*${STRING_LITERAL},?\s*\)`;
/** Matches `.describe('…')`, and its zod/mini equivalent `.check(z.describe('…'))`. */
const DESCRIPTION = new RegExp(String.raw`\.check\(\s*z\.${CALL},?\s*\)|\.${CALL}`, 'g');

export const stripDescriptions = (code: string): string => code.replaceAll(DESCRIPTION, '');

/**
 * Removes the descriptions from the game's schemas. Only the JSON Schemas and the manual use them, so browsers
 * do not need to download them.
 */
export function stripDescriptionsPlugin(): Plugin {
  return {
    name: 'strip-descriptions',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: { include: /\.ts$/, exclude: /node_modules/ }, code: /from 'zod(\/mini)?'/ },
      handler: stripDescriptions,
    },
  };
}
