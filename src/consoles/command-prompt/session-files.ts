import { type ShellState, toScriptFiles } from '#prompt';
import { mergeFiles, type Session } from '#session';

export type Files = NonNullable<ShellState['files']>;

/** The files that windows have been given. Any other file in a window's state has just been written. */
const knownFiles = new WeakSet<object>();

/** Returns the level's scripts and the user's files, which all the prompts of a session share. */
export function getFiles(session: Session): Files {
  const scripts = toScriptFiles(session.frame().world, session.level.scripts ?? []);
  const files = mergeFiles(scripts, session.workspace.get().files);
  for (const file of files) knownFiles.add(file);
  return files;
}

/** Stores the files that a window has written. An older version never replaces a newer one. */
export function keepFiles({ workspace }: Session, files: Files): void {
  const written = files.filter((file) => !knownFiles.has(file));
  if (written.length === 0) return;
  for (const file of written) knownFiles.add(file);
  workspace.set({ ...workspace.get(), files: mergeFiles(workspace.get().files, written) });
}
