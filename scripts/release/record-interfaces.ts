import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readArguments, runInCheckout, withCommit } from './check-out.ts';

/** Vite loads the listers, because the CSV headers come from the translations that its plugins provide. */
const PRINT_INTERFACES = `
import { createServer } from 'vite';

const vite = await createServer({
  configFile: 'vitest.config.ts',
  logLevel: 'error',
  optimizeDeps: { noDiscovery: true },
  server: { middlewareMode: true, ws: false, watch: null },
});
const { interfaceListers } = await vite.ssrLoadModule('/test/released/public-interfaces.ts');
const interfaces = {};
for (const [kind, list] of Object.entries(interfaceListers)) interfaces[kind] = await list();
await vite.close();
console.log(JSON.stringify(interfaces));
`;

const [commit, folder] = readArguments('record-interfaces');
const json = await withCommit(commit, (checkout) => runInCheckout(checkout, PRINT_INTERFACES));
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, 'interfaces.json'), json);
