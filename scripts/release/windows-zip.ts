import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { FOLDER_NAME } from '../../src/cli/windows/folders.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import type { WindowsNode } from './windows-node.ts';

const TEMPLATES = join(import.meta.dirname, 'windows');

/** Notepad needs a byte order mark to recognize UTF-8, but the command interpreter cannot read one. */
function fillTemplate(name: string, version: string, app: string): Uint8Array {
  const text = readFileSync(join(TEMPLATES, name), 'utf8')
    .replaceAll('@VERSION@', version)
    .replaceAll('@APP@', app)
    .replaceAll(/\r?\n/g, '\r\n');
  return strToU8(name.endsWith('.txt') ? `\ufeff${text}` : text);
}

/**
 * Zips the launchers, Node.js and the package's files. The program's folder is named after its version, so an
 * update never mixes the files of two versions.
 */
export function zipWindowsFolder(
  version: string,
  packageFiles: readonly string[],
  node: WindowsNode,
): Uint8Array {
  const app = `app-${version}`;
  const files: readonly (readonly [string, Uint8Array])[] = [
    ...readdirSync(TEMPLATES).map((name) => [name, fillTemplate(name, version, app)] as const),
    [`${app}/node.exe`, node.executable],
    [`${app}/node-LICENSE.txt`, node.license],
    ...packageFiles.map((name) => [`${app}/${name}`, readFileSync(join(productRoot, name))] as const),
  ];
  return zipSync(Object.fromEntries(files.map(([name, bytes]) => [`${FOLDER_NAME}/${name}`, bytes])));
}
