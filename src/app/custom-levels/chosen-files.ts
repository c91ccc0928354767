/** A file that was chosen or dropped, with its path in the folder. */
export interface ChosenFile {
  readonly path: string;
  readonly file: File;
}

/** More than that lies only in folders that nobody meant to choose. */
const MOST_ENTRIES = 5_000;

/** The files of an `<input>`: of a folder it gives all, with their paths. */
export function chosenIn(input: HTMLInputElement): readonly ChosenFile[] {
  return [...(input.files ?? [])].map((file) => ({ path: file.webkitRelativePath || file.name, file }));
}

/** The files that were dropped, those in folders too. What was dropped can only be asked for at once. */
export async function droppedIn(transfer: DataTransfer): Promise<readonly ChosenFile[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const found: ChosenFile[] = [];
  while (entries.length > 0 && found.length < MOST_ENTRIES) {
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

/** Browsers hand out a folder in parts; the last one is empty. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (part.length === 0 || all.length > MOST_ENTRIES) return all;
    all.push(...part);
  }
}
