/** The files and folders that operating systems, editors and other tools leave next to a user's files. */
const CLUTTER_PATTERNS = [
  // Folder settings, thumbnails and file metadata of macOS, Windows and KDE.
  /^(?:\.DS_Store|__MACOSX|Icon\r|Thumbs\.db|desktop\.ini|\.directory)$|^\._|:Zone\.Identifier$/i,
  // Lock, swap and recovery files of Office, LibreOffice, Emacs, Vim and Kate.
  /^(?:~\$|\.~lock\.|\.#)|^#.*#$|^\..+\.(?:sw[a-p]|kate-swp)$/,
  // Backup and temporary copies, such as `level.yaml.bak`. A level folder can be named `old.bak`.
  /\.\w+(?:~|\.bak|\.orig|\.tmp)$/i,
  /^\.(?:git|idea|vs|vscode)$/,
];

/** Whether a folder entry with this name is never content, and so must not affect a cache or a build. */
export const isClutter = (name: string): boolean => CLUTTER_PATTERNS.some((pattern) => pattern.test(name));
