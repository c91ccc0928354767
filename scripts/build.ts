// Usage: tsx scripts/build.ts [game] [program]
// Builds the game (the default) or the packaged program, unless the last build is up to date and intact.
// Progress goes to stderr, because stdout belongs to npm.
import { type BuildTarget, isBuildTarget, openBuildRecords } from './build-records.ts';
import type { ContentPart } from './content/worker.ts';

/** A message to the parent process, if `npm start` started this one. */
export type BuildMessage = { readonly finished: ContentPart | BuildTarget } | { readonly error: string };

const sendToParent = (message: BuildMessage) =>
  new Promise((sent) => (process.send === undefined ? sent(null) : process.send(message, sent)));
const report = (text: string) =>
  console.error(`[${(performance.now() / 1000).toFixed(1).padStart(5)} s] ${text}`);

async function buildTargets(targets: readonly BuildTarget[]): Promise<void> {
  report(`Building the ${targets.join(' and the ')}. The result is reused until a file changes.`);
  process.env['NODE_ENV'] = 'production';
  // Vite loads only now, so that an up-to-date build starts immediately.
  const { build } = await import('vite');
  const { compileContent } = await import('./content/compile-content.ts');
  const content = compileContent((part) => {
    report(`Compiled the ${part}.`);
    void sendToParent({ finished: part });
  });
  const loadConfig = {
    game: async () => (await import('../vite.config.ts')).createGameConfig(content),
    program: async () => (await import('./vite/program.config.ts')).default,
  };
  await Promise.all([
    content,
    ...targets.map(async (target) => {
      await build({ ...(await loadConfig[target]()), configFile: false, logLevel: 'warn' });
      report(`Bundled the ${target}.`);
      await sendToParent({ finished: target });
    }),
  ]);
}

// Stop if the parent process is killed. The channel to it must not keep this process running.
process.once('disconnect', () => process.exit(1));
process.channel?.unref();

const names = process.argv.length > 2 ? process.argv.slice(2) : ['game'];
if (!names.every(isBuildTarget)) throw new Error('Usage: tsx scripts/build.ts [game] [program]');
const records = openBuildRecords();
const outdated = names.filter((target) => !records.isUpToDate(target));
if (outdated.length > 0)
  await buildTargets(outdated).catch(async (error: Error) => {
    console.error(`The build failed.\n${error.message}`);
    await sendToParent({ error: error.message });
    process.exit(1);
  });
for (const target of outdated) records.markAsBuilt(target);
