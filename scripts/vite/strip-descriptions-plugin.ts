import type { Plugin } from 'vite';

const STRING_LITERAL = String.raw`(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")`;
const CALL = String.raw`describe\(\s*${STRING_LITERAL},?\s*\)`;
/** Matches `.describe('…')`, and its zod/mini equivalent `.check(z.describe('…'))`. */
const DESCRIPTION = new RegExp(String.raw`\.check\(\s*z\.${CALL},?\s*\)|\.${CALL}`, 'g');

/** Matches the `place` of a command spec, which is a menu path in the real product. */
const COMMAND_PLACE = new RegExp(String.raw`^ {2}place:\s*${STRING_LITERAL},$`, 'gm');

export function stripDescriptions(code: string): string {
  const stripped = code.replaceAll(DESCRIPTION, '');
  return code.includes('CommandSpec<') ? stripped.replaceAll(COMMAND_PLACE, '') : stripped;
}

/**
 * Removes the descriptions from the game's schemas and commands. Only the JSON Schemas, the command line and the
 * manual use them, so browsers do not need to download them.
 */
export function stripDescriptionsPlugin(): Plugin {
  return {
    name: 'strip-descriptions',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: { include: /\.ts$/, exclude: /node_modules/ }, code: /from 'zod(\/mini)?'|CommandSpec</ },
      handler: stripDescriptions,
    },
  };
}
