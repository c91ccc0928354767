import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const FILE_NAME = 'third-party-licenses.txt';
const NOTICE_FILE = /^(?:licen[cs]e|copying|notice|copyright)/i;
const RULE = '='.repeat(80);

/**
 * Writes the license notices of every package that contributes to a build. Vite's `build.license` misses workers, fonts
 * and virtual modules. Workers are bundled separately, so `collect` must be among their plugins.
 */
export function licenseNotices(): { readonly collect: () => Plugin; readonly emit: Plugin } {
  const packages = new Set<string>();
  let root = '';
  const record = (bundle: Rolldown.OutputBundle) => {
    for (const file of Object.values(bundle)) {
      const sources =
        file.type === 'chunk' ? file.moduleIds : file.originalFileNames.map((name) => resolve(root, name));
      for (const folder of sources.flatMap(packagesOf)) packages.add(normalizePath(folder));
    }
  };
  return {
    collect: () => ({ name: 'collect-licenses', generateBundle: (_, bundle) => record(bundle) }),
    emit: {
      name: 'license-notices',
      configResolved(config) {
        root = config.root;
      },
      generateBundle(_, bundle) {
        record(bundle);
        const notices = [...new Set([...packages].map(noticeOf))].sort();
        // The byte order mark identifies the encoding on servers that send text files without a charset.
        const source = [
          '\ufeffCluster Room includes the following third-party software and fonts.\n',
          ...notices,
        ].join('\n');
        this.emitFile({ type: 'asset', fileName: FILE_NAME, source });
      },
    },
  };
}

/** The folders of the packages that a module or asset comes from. */
function packagesOf(id: string): readonly string[] {
  if (id.startsWith('\0vite/')) return [packageFolder('vite')];
  if (id.startsWith('\0rolldown/')) return [packageFolder('rolldown', packageFolder('vite'))];
  const folder = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(normalizePath(id.replace('\0', '')))?.[0];
  if (folder === undefined) return [];
  // Phaser's published bundle contains its dependencies.
  return folder.endsWith('/phaser') ? withDependencies(folder) : [folder];
}

function packageFolder(name: string, importer = import.meta.dirname): string {
  return dirname(createRequire(join(importer, 'package.json')).resolve(`${name}/package.json`));
}

function withDependencies(folder: string): readonly string[] {
  const names = Object.keys(manifestOf(folder).dependencies ?? {});
  return [folder, ...names.flatMap((name) => withDependencies(packageFolder(name, folder)))];
}

function manifestOf(folder: string): {
  name: string;
  version: string;
  license: string;
  dependencies?: object;
} {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

function noticeOf(folder: string): string {
  const { name, version, license } = manifestOf(folder);
  const files = readdirSync(folder)
    .filter((file) => NOTICE_FILE.test(file))
    .sort();
  if (files.length === 0)
    throw new Error(`${name} is bundled, but ${folder} has no license file to include in ${FILE_NAME}.`);
  const text = files.map((file) => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n');
  // Only Vite's preload helper is shipped, not the build tools whose licenses follow its own.
  const [notice = text] = name === 'vite' ? text.split('\n# Licenses of bundled dependencies') : [];
  return `${RULE}\n${name} ${version} (${license})\n${RULE}\n\n${notice.trim()}\n`;
}
