import { isRecord } from '#kernel';

/** A file, folder or share connection that the trainee has created, changed or deleted at a prompt. */
export interface WorkspaceFile {
  /** Identifies the volume and the folder on it. */
  readonly folder: string;
  readonly name: string;
  readonly lines: readonly string[];
  readonly writtenAt: number;
  readonly kind?: 'folder' | 'connection' | 'deleted';
  readonly isHive?: true;
}

/** The unsaved text in a server's editor. */
export interface EditorDraft {
  readonly node: string;
  readonly path: string;
  readonly text: string;
}

/** The trainee's own files. They are saved with the run, but are not part of the world, so an undo keeps them. */
export interface Workspace {
  readonly files: readonly WorkspaceFile[];
  readonly drafts: readonly EditorDraft[];
}

export interface WorkspaceStore {
  get(): Workspace;
  set(workspace: Workspace): void;
  subscribe(listener: () => void): () => void;
}

export const EMPTY_WORKSPACE: Workspace = { files: [], drafts: [] };

export const isEmptyWorkspace = ({ files, drafts }: Workspace): boolean => files.length + drafts.length === 0;

export function createWorkspaceStore(initial = EMPTY_WORKSPACE): WorkspaceStore {
  let current = initial;
  const listeners = new Set<() => void>();
  return {
    get: () => current,
    set(workspace) {
      current = workspace;
      for (const listener of [...listeners]) listener();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

/** Adds `newer` to `older`, replacing the files that have the same path. */
export function mergeFiles(
  older: readonly WorkspaceFile[],
  newer: readonly WorkspaceFile[],
): readonly WorkspaceFile[] {
  const toPath = ({ folder, name }: WorkspaceFile) => `${folder}\\${name}`;
  const replaced = new Set(newer.map(toPath));
  return [...older.filter((file) => !replaced.has(toPath(file))), ...newer];
}

/** Leaves out the files that are not scripts, such as redirected output and logs, which can be large. */
export const pickScripts = ({ files, drafts }: Workspace): Workspace => ({
  files: files.filter(({ kind, name }) => kind !== undefined || /\.(?:ps1|cmd|bat)$/i.test(name)),
  drafts,
});

const isString = (value: unknown): boolean => typeof value === 'string';
const isListOf = (value: unknown, check: (item: unknown) => boolean) =>
  Array.isArray(value) && value.every(check);
const FILE_KINDS: readonly unknown[] = [undefined, 'folder', 'connection', 'deleted'];

const isFile = (file: unknown): boolean =>
  isRecord(file) &&
  [file.folder, file.name].every(isString) &&
  isListOf(file.lines, isString) &&
  Number.isSafeInteger(file.writtenAt) &&
  FILE_KINDS.includes(file.kind);

const isDraft = (draft: unknown): boolean =>
  isRecord(draft) && [draft.node, draft.path, draft.text].every(isString);

export const isWorkspace = (value: unknown): value is Workspace =>
  isRecord(value) && isListOf(value.files, isFile) && isListOf(value.drafts, isDraft);
