import type { BackupSet, ComputerNode } from '#domain';
import { listComputerBackups } from '#domain/selectors';

/** The interactive pages of text-mode Setup. */
export type TextModePageId = 'boot' | 'welcome' | 'floppy' | 'media' | 'install';

/** The keyboard keys that text-mode Setup responds to. */
export type SetupKeyboardKey = 'enter' | 'f2' | 'f3';

/** The current page and the backup set numbers of the inserted floppy disk and media. */
export interface SetupState {
  readonly page: TextModePageId;
  readonly floppy: number | null;
  readonly media: number | null;
}

/** The initial state, in which the server has found no operating system to boot. */
export const initialSetupState: SetupState = { page: 'boot', floppy: null, media: null };

/** The result of a key press: the next state, or `begin` to submit the page's command. */
export type KeyPressResult = SetupState | 'begin';

/** The keys that each page accepts, in the order shown at the bottom of the screen. */
export const keysByPage: Readonly<Record<TextModePageId, readonly SetupKeyboardKey[]>> = {
  boot: ['enter'],
  welcome: ['enter', 'f2', 'f3'],
  floppy: ['enter', 'f3'],
  media: ['enter', 'f3'],
  install: ['enter', 'f3'],
};

const transitions: Readonly<
  Record<TextModePageId, Readonly<Partial<Record<SetupKeyboardKey, TextModePageId | 'begin'>>>>
> = {
  boot: { enter: 'welcome' },
  welcome: { enter: 'install', f2: 'floppy', f3: 'boot' },
  floppy: { enter: 'media', f3: 'welcome' },
  media: { enter: 'begin', f3: 'floppy' },
  install: { enter: 'begin', f3: 'welcome' },
};

/** Whether the current page asks for a floppy disk or backup media and none is selected yet. */
export function needsMediaSelection({ page, floppy, media }: SetupState): boolean {
  return (page === 'floppy' && floppy === null) || (page === 'media' && media === null);
}

/**
 * Returns the next state or `begin` for a key. Null if the page ignores the key or a selection is missing.
 */
export function getKeyPressResult(state: SetupState, key: SetupKeyboardKey): KeyPressResult | null {
  const page = transitions[state.page][key];
  if (page === undefined) return null;
  if (key === 'enter' && needsMediaSelection(state)) return null;
  return page === 'begin' ? 'begin' : { ...state, page };
}

/** Lists the ASR backup sets that have a floppy disk, newest first. */
export function listAsrSetsWithFloppy(node: ComputerNode): readonly BackupSet[] {
  return listAsrBackupSets(node).filter(({ floppy }) => floppy);
}

/** Lists a computer's ASR backup sets, newest first. */
export function listAsrBackupSets(node: ComputerNode): readonly BackupSet[] {
  return listComputerBackups(node)
    .filter(({ backupKind }) => backupKind === 'asr')
    .toReversed();
}
