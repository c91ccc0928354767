import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Output, reportUsageError } from '../output.ts';
import { findOriginalNode, installNode } from './fixed-node.ts';
import {
  FOLDER_NAME,
  findOtherFolders,
  getLastUse,
  hasClasses,
  hasData,
  isInside,
  toDataFolder,
} from './folders.ts';
import { forwardLaunchers, moveData } from './move-data.ts';

export interface LaunchContext {
  /** The `node.exe` in this version's program folder. */
  readonly bundledNode: string;
  readonly home: string;
  readonly localAppData: string;
  readonly oneDrive: string | undefined;
  ask(question: string): Promise<string>;
  readonly output: Output;
}

/** The paths that the launchers remember on one computer. */
interface LauncherState {
  /** The `node.exe` of version 1.1.0, if that version taught classes here. */
  readonly node: string | undefined;
  /** The Windows folder that was started last. */
  readonly folder: string | undefined;
}

const USUAL_PLACES = ['', 'Downloads', 'Desktop', 'Documents'];

function readState(file: string): LauncherState {
  const toPath = (value: unknown) => (typeof value === 'string' ? value : undefined);
  try {
    const { node, folder } = JSON.parse(readFileSync(file, 'utf8'));
    return { node: toPath(node), folder: toPath(folder) };
  } catch {
    return { node: undefined, folder: undefined };
  }
}

function writeState(file: string, state: LauncherState): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(state, null, 2));
  } catch {
    // The folder also works with a read-only profile.
  }
}

/** A deleted copy is restored only in the user's profile, because a drive letter can now be a different drive. */
const findKnownNode = ({ node }: LauncherState, home: string): string | undefined =>
  node !== undefined && (existsSync(node) || isInside(node, home)) ? node : undefined;

/** Lists the folders whose data would be missing here. Classes take precedence over solo progress. */
function listEarlierFolders(own: string, { folder }: LauncherState, { home, oneDrive }: LaunchContext) {
  if (hasClasses(own)) return [];
  const roots = oneDrive === undefined ? [home] : [home, oneDrive];
  const others = findOtherFolders(own, [
    dirname(own),
    dirname(dirname(own)),
    ...roots.flatMap((root) => USUAL_PLACES.map((name) => join(root, name))),
    ...(folder === undefined ? [] : [folder]),
  ]);
  const withClasses = others.filter(hasClasses);
  return withClasses.length > 0 || hasData(own) ? withClasses : others.filter(hasData);
}

/** Asks, because the second folder can be a deliberate one, such as a colleague's. */
async function chooseFolder(folders: readonly string[], { ask, output }: LaunchContext) {
  output.line('Classes or progress were found in another Cluster Room folder:');
  for (const [index, folder] of folders.entries())
    output.line(`  ${index + 1}  ${folder} (last used ${new Date(getLastUse(folder)).toLocaleString()})`);
  const question =
    folders.length === 1
      ? 'Press Enter to move them here, or type 0 to start without them: '
      : 'Press Enter to move those of folder 1 here. Type a number for a different folder, or 0 for none: ';
  for (;;) {
    const answer = (await ask(question)).trim() || '1';
    if (/^\d+$/.test(answer) && Number(answer) <= folders.length) return folders[Number(answer) - 1];
  }
}

/** Returns false if the data could not be moved, in which case the program must not start without it. */
function takeOver(earlier: string, own: string, output: Output): boolean {
  const problem = moveData(earlier, own);
  if (problem !== null) {
    reportUsageError(output, problem);
    return false;
  }
  output.line(`Your data was moved from ${toDataFolder(earlier)} to ${toDataFolder(own)}.`);
  try {
    forwardLaunchers(earlier, own);
  } catch {
    output.error(`The launchers in ${earlier} could not be updated. Delete that folder, and use this one.`);
  }
  return true;
}

/**
 * Takes over the data of an earlier version, and returns the `node.exe` that runs the program. A firewall rule
 * names a program by its path, so that path stays the same for all versions. Returns null if it must not start.
 */
export async function prepareLaunch(context: LaunchContext): Promise<string | null> {
  const { bundledNode, home, oneDrive, output } = context;
  const own = dirname(dirname(bundledNode));
  const stateFile = join(context.localAppData, FOLDER_NAME, 'launcher.json');
  const state = readState(stateFile);
  const found = listEarlierFolders(own, state, context);
  const earlier = found.length === 0 ? undefined : await chooseFolder(found, context);
  const adoptedNode = findKnownNode(state, home) ?? findOriginalNode(earlier ?? own);
  // The path is recorded first, because nothing leads to the earlier folder after its data has been moved.
  writeState(stateFile, { ...state, node: adoptedNode });
  if (earlier !== undefined && !takeOver(earlier, own, output)) return null;
  if (hasClasses(own) || found.length === 0) writeState(stateFile, { node: adoptedNode, folder: own });
  if (oneDrive !== undefined && isInside(own, oneDrive))
    output.error(
      'Warning: OneDrive synchronizes this folder, which can damage a database that is in use. Close this window, and move the folder out of OneDrive.',
    );
  const node = adoptedNode ?? join(dirname(stateFile), 'node.exe');
  return installNode(bundledNode, node) ? node : bundledNode;
}
