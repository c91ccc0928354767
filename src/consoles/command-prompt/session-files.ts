import { type ShellState, toScriptFiles } from '#prompt';
import type { Session } from '#session';

export type Files = NonNullable<ShellState['files']>;

/** Files created by redirection outlive their window and are shared by all the prompts of a session. */
const filesBySession = new WeakMap<Session, Files>();
const keptFiles = new WeakSet<object>();

/** Returns the session's files. At first, these are the level's scripts. */
export function getFiles(session: Session): Files {
  const kept = filesBySession.get(session);
  if (kept !== undefined) return kept;
  const scripts = toScriptFiles(session.frame().world, session.level.scripts ?? []);
  for (const file of scripts) keptFiles.add(file);
  filesBySession.set(session, scripts);
  return scripts;
}

/** Stores the files that a window has written. An older version never replaces a newer one. */
export function keepFiles(session: Session, files: Files): void {
  const written = files.filter((file) => !keptFiles.has(file));
  for (const file of written) keptFiles.add(file);
  const others = getFiles(session).filter(
    ({ folder, name }) => !written.some((file) => file.folder === folder && file.name === name),
  );
  filesBySession.set(session, [...others, ...written]);
}
