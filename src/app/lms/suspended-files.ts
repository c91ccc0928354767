import { isRecord } from '#kernel';
import { packValue } from '#lms';
import {
  isEmptyWorkspace,
  isWorkspace,
  mergeFiles,
  pickScripts,
  type SaveFile,
  type Workspace,
} from '#session';

const PREFIX = 'files:';

/** A run's files are a separate part of the suspend data, so that they never displace a run that is needed. */
export const toFilesKey = (runKey: string): string => PREFIX + runKey;
export const isFilesKey = (key: string): boolean => key.startsWith(PREFIX);

/** A run is saved far more often than its files change. */
const packedFiles = new WeakMap<Workspace, readonly string[]>();

/** Returns the packed forms of a run's files: all of them, and then only the scripts. */
export function packFiles(runKey: string, workspace: Workspace): readonly string[] {
  const forms =
    packedFiles.get(workspace) ??
    [workspace, pickScripts(workspace)]
      .filter((form) => !isEmptyWorkspace(form))
      .map((form) => packValue([toFilesKey(runKey), form]));
  packedFiles.set(workspace, forms);
  return forms;
}

/** Adds the files from the LMS to a replayed run. Those for which it had no room come from the local run. */
export function withFiles(save: SaveFile, remote: unknown, localRun: unknown): SaveFile {
  const local = isRecord(localRun) && isRecord(localRun['save']) ? localRun['save'] : {};
  const own = local['seed'] === save.seed && isWorkspace(local['workspace']) ? local['workspace'] : null;
  if (!isWorkspace(remote)) return own === null ? save : { ...save, workspace: own };
  return { ...save, workspace: { files: mergeFiles(own?.files ?? [], remote.files), drafts: remote.drafts } };
}
