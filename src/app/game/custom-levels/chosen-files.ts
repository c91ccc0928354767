/** A selected or dropped file and its relative path. */
export interface ChosenFile {
  readonly path: string;
  readonly file: File;
}

/** The most files to read from a drop. A folder with more was probably selected by mistake. */
const MAX_ENTRIES = 5_000;

/** A file from a selected folder keeps its path in that folder. */
export const toChosenFile = (file: File): ChosenFile => ({
  path: file.webkitRelativePath || file.name,
  file,
});

/**
 * Returns the dropped files, including those in folders. Call it during the drop event, while `transfer` is
 * readable.
 */
export async function readDroppedFiles(transfer: DataTransfer): Promise<readonly ChosenFile[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const found: ChosenFile[] = [];
  while (entries.length > 0 && found.length < MAX_ENTRIES) {
    const entry = entries.pop();
    if (entry === undefined) break;
    if (isFolder(entry)) entries.push(...(await entriesOf(entry)));
    else
      found.push({
        path: entry.fullPath.replace(/^\//, ''),
        file: await fileOf(entry as FileSystemFileEntry),
      });
  }
  return found;
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

const fileOf = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject));

/** Reads a folder's entries. `readEntries` returns them in batches, ending with an empty batch. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0 || all.length > MAX_ENTRIES) return all;
    all.push(...batch);
  }
}
