import { sameName } from '#domain/selectors';
import type { ShellState, UserFile } from '../prompt-types.ts';
import { listPlaces, withEntry } from './user-files.ts';

/** A connection to a share. `name` is a drive such as `W:`, or the share itself if no drive is mapped. */
export interface ShareConnection {
  readonly name: string;
  readonly share: string;
}

/** Connections are stored with the user's files, so that all windows on a computer share them. */
const storeKey = ({ node }: ShellState): string => `connections:${node}`.toLowerCase();

export const listConnections = (at: ShellState): readonly ShareConnection[] =>
  listPlaces(at.files, 'connection', storeKey(at)).map(({ name, lines: [share = ''] }) => ({ name, share }));

/** Returns the shell state after a connection is created or, with a null `share`, deleted. */
export function withConnection(at: ShellState, name: string, share: string | null): ShellState {
  const folder = storeKey(at);
  const kind = share === null ? 'deleted' : 'connection';
  const entry: UserFile = { folder, name: name.toUpperCase(), kind, lines: [share ?? ''], writtenAt: 0 };
  return { ...at, files: withEntry(at.files, entry) };
}

/** Replaces a mapped drive at the start of a path with its share. */
export function expandMappedDrive(at: ShellState, path: string): string {
  const mapped = listConnections(at).find(({ name }) => sameName(name, path.slice(0, 2)));
  return mapped === undefined ? path : `${mapped.share}${path.slice(2)}`;
}
