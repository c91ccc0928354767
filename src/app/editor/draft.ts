import {
  compileForEditorPlayMode,
  createLevelFileReader,
  type EditorPlayMode,
  editYaml,
  type LevelEdit,
  type ParsedLevel,
  parseLevelFiles,
} from '#authoring';
import {
  type CompiledLevel,
  type LevelError,
  type LevelFileInput,
  levelLanguages,
  type ScriptStepInput,
} from '#levels';
import { getInitialWorld } from '#session';
import {
  compileParsedCustomLevel,
  encodeFilesAsUtf8,
  type LevelCompilation,
  loadPresetFiles,
  summarizeCustomLevel,
} from '../game/custom-levels/compile-custom-level.ts';
import { type LocalizedLevelError, localizeLevelError } from '../game/custom-levels/import-levels.ts';
import {
  type LevelFileContents,
  openStoredLevel,
  type StoredLevel,
} from '../game/custom-levels/level-store.ts';
import { getEditorPlayModeText } from '../game/custom-levels/load-custom-level.ts';
import type { AppServices } from '../platform/services.ts';
import type { CrossTabStore } from '../platform/store/cross-tab-store.ts';
import { createStore, type Store } from '../platform/store/external-store.ts';
import type { ErrorTarget } from './draft-errors.ts';
import { type FieldDefaults, getFieldDefaults } from './field-defaults.ts';

export type DraftLanguage = (typeof levelLanguages)[number];

export const textFileOf = (language: DraftLanguage): string => `text.${language}.yaml`;

/** A change to one file of the level. */
export interface FileEdit extends LevelEdit {
  readonly file: string;
}

/** Returns the edits that append to a YAML list without rewriting its existing entries. */
export function createAppendEdits(
  file: string,
  path: FileEdit['path'],
  list: readonly unknown[],
  added: readonly unknown[],
): readonly FileEdit[] {
  if (list.length === 0) return [{ file, path, value: added }];
  return added.map((value, index) => ({ file, path: [...path, list.length + index], value }));
}

/** The contents of `text.<language>.yaml`, which may be incomplete. */
export interface DraftLevelText {
  readonly title?: string;
  readonly summary?: string;
  readonly briefing?: readonly string[];
  readonly lessons?: readonly string[];
  readonly plan?: readonly { readonly label: string; readonly value: string }[];
  readonly information?: DraftLevelText['plan'];
  readonly objectives?: Readonly<Record<string, ObjectiveText | null>>;
  readonly causes?: Readonly<
    Record<string, { readonly summary?: string; readonly fix?: readonly string[] } | null>
  >;
}

/** An objective's title, hints and step labels. */
export interface ObjectiveText {
  readonly title?: string;
  readonly hints?: readonly (string | readonly string[])[];
  readonly steps?: Readonly<Record<string, string>>;
}

/** A faulty run in `blunders.yaml`. */
export interface DraftFaultyRun {
  readonly id: string;
  readonly expect?: {
    readonly outcome?: 'won' | 'lost';
    readonly medal?: 'gold' | 'silver' | 'bronze' | 'none';
  };
}

/** The state of the level being edited. */
export interface DraftState {
  readonly files: LevelFileContents;
  readonly level: LevelFileInput;
  /** The languages that have a text file. */
  readonly languages: readonly DraftLanguage[];
  readonly texts: { readonly [Language in DraftLanguage]?: DraftLevelText | null };
  readonly solution: readonly ScriptStepInput[];
  readonly mistakes: readonly DraftFaultyRun[];
  /** The errors that the last check found. */
  readonly problems: readonly LevelError[];
  /** Whether the files have changed since the last check. */
  readonly isChecking: boolean;
  readonly canUndo: boolean;
}

/** Whether the current files are known to compile. */
export const isPlayable = ({ problems, isChecking }: DraftState): boolean =>
  !isChecking && problems.length === 0;

const MAX_UNDO_STEPS = 100;
/** The delay between an edit and the error check, which simulates the setup steps and would slow typing. */
const CHECK_AFTER_MS = 500;

/** The level being edited. Applies and undoes edits, saves after each change, and checks for errors. */
export class LevelDraft {
  readonly state: Store<DraftState>;
  /** The controls and sections on the page that can show errors. */
  readonly errorTargets = createStore<readonly ErrorTarget[]>([]);
  readonly levelId: string;
  readonly #services: AppServices;
  readonly #presets: ReadonlyMap<string, Uint8Array>;
  readonly #stored: CrossTabStore<StoredLevel>;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    services: AppServices,
    levelId: string,
    stored: CrossTabStore<StoredLevel>,
    presets: ReadonlyMap<string, Uint8Array>,
  ) {
    this.#services = services;
    this.levelId = levelId;
    this.#presets = presets;
    this.#stored = stored;
    const { files, before } = stored.get();
    this.state = createStore(stateOf(files, this.#parse(files), before.length > 0));
    this.#checkLater(0);
  }

  /** Shows the changes that other tabs make. Returns a function that stops this. */
  follow(): () => void {
    this.#show();
    return this.#stored.subscribe(() => this.#show());
  }

  edit(edits: readonly FileEdit[]): void {
    this.#change((current) => {
      const files = { ...current };
      for (const { file, path, value } of edits) files[file] = editYaml(files[file] ?? '', path, value);
      return files;
    });
  }

  /** Deletes the text in all other languages. A new language starts as a copy of the existing text. */
  setLanguages(selected: readonly DraftLanguage[]): void {
    const [firstLanguage = 'en'] = this.state.get().languages;
    this.#change((files) => {
      const texts = levelLanguages.map((language) => {
        const name = textFileOf(language);
        const text = files[name] ?? files[textFileOf(firstLanguage)] ?? '';
        return [name, selected.includes(language) ? text : ''];
      });
      return { ...files, ...Object.fromEntries(texts) };
    });
  }

  #change(update: (files: LevelFileContents) => LevelFileContents): void {
    this.#save((level) => {
      const files = update(level.files);
      const changed = Object.keys(files).filter((name) => files[name] !== (level.files[name] ?? ''));
      if (changed.length === 0) return level;
      const undoEntry = Object.fromEntries(changed.map((name) => [name, level.files[name] ?? '']));
      const before = [...level.before, undoEntry].slice(-MAX_UNDO_STEPS);
      return { ...level, files: withoutEmptyFiles(files), before };
    });
  }

  undo(): void {
    this.#save((level) => ({
      ...level,
      files: withoutEmptyFiles({ ...level.files, ...level.before.at(-1) }),
      before: level.before.slice(0, -1),
    }));
  }

  #save(update: (level: StoredLevel) => StoredLevel): void {
    // If another tab deletes the level, the editor closes and commits the field that has the focus.
    if (!(this.levelId in this.#services.ownLevels.get())) return;
    void this.#stored.change(update);
    this.#show();
  }

  /** Compiles the current files, for operations that need a complete level. */
  check(): LevelCompilation {
    return compileParsedCustomLevel(this.#parse(this.state.get().files));
  }

  /** Returns the errors that prevent an authoring mode from opening. */
  problemsOf(mode: EditorPlayMode): readonly LocalizedLevelError[] {
    const opened = this.#open(mode);
    return opened.ok ? [] : opened.error.map(localizeLevelError);
  }

  /** Returns the values for a new condition or fault target. Simulates the setup steps to find the level's objects. */
  getFieldDefaults(): FieldDefaults {
    const opened = this.#open('start');
    return getFieldDefaults(opened.ok ? getInitialWorld(opened.value, 1) : null);
  }

  #open(mode: EditorPlayMode) {
    return compileForEditorPlayMode(mode, this.#parse(this.state.get().files), getEditorPlayModeText(mode));
  }

  #parse(files: LevelFileContents): ParsedLevel {
    return parseLevelFiles(
      createLevelFileReader(new Map([...this.#presets, ...encodeFilesAsUtf8(files)]), ''),
    );
  }

  #show(): void {
    const { files, before } = this.#stored.get();
    const shown = this.state.get();
    const canUndo = before.length > 0;
    if (canUndo === shown.canUndo && JSON.stringify(files) === JSON.stringify(shown.files)) return;
    this.state.set({ ...stateOf(files, this.#parse(files), canUndo), problems: shown.problems });
    this.#checkLater(CHECK_AFTER_MS);
  }

  #checkLater(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.checkNow(), ms);
  }

  /**
   * Shows the errors and updates the course map. Resolves to the compiled level, or to null if it has errors.
   * Writes complete in order, so all edits are saved by then.
   */
  async checkNow(): Promise<CompiledLevel | null> {
    clearTimeout(this.#timer);
    const checked = this.check();
    const problems = checked.compiled.ok ? [] : checked.compiled.error;
    this.state.set({ ...this.state.get(), problems, isChecking: false });
    const summary = summarizeCustomLevel(checked);
    await this.#services.ownLevels.change((now) =>
      this.levelId in now ? { ...now, [this.levelId]: summary } : now,
    );
    return checked.compiled.ok ? { ...checked.compiled.value, id: this.levelId } : null;
  }
}

const withoutEmptyFiles = (files: LevelFileContents): LevelFileContents =>
  Object.fromEntries(Object.entries(files).filter(([, text]) => text !== ''));

function stateOf(files: LevelFileContents, { sources }: ParsedLevel, canUndo: boolean): DraftState {
  const listOf = <T>(source: unknown, key: string): readonly T[] =>
    ((source as Readonly<Record<string, readonly T[] | null>> | null | undefined)?.[key] ??
      []) as readonly T[];
  const languages = levelLanguages.filter((language) => textFileOf(language) in files);
  return {
    files,
    languages: languages.length > 0 ? languages : ['en'],
    level: (sources.level ?? {}) as LevelFileInput,
    texts: sources.text as DraftState['texts'],
    solution: listOf(sources.solution, 'steps'),
    mistakes: listOf(sources.blunders, 'blunders'),
    problems: [],
    isChecking: true,
    canUndo,
  };
}

/** Opens a custom level for editing. */
export async function openDraft(services: AppServices, levelId: string): Promise<LevelDraft> {
  const [stored, presets] = await Promise.all([
    openStoredLevel(services.storage, levelId),
    loadPresetFiles(),
  ]);
  if (stored === null) throw new Error(`There is no level ${JSON.stringify(levelId)}`);
  return new LevelDraft(services, levelId, stored, presets);
}
