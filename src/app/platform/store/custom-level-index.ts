import type { EditorPlayMode } from '#authoring';
import { isRecord } from '#kernel';
import type { CourseMetadata } from '#levels';

/** A level's name and one-line summary. */
export interface LevelTitleAndSummary {
  readonly title: string;
  readonly summary: string;
  /** The language of the text, if it stands in for a missing translation. */
  readonly lang?: string | undefined;
}

/** The metadata that the course map shows for a custom level. */
export interface CustomLevelSummary {
  readonly text: Readonly<Record<string, LevelTitleAndSummary>>;
  readonly course: CourseMetadata | null;
  /** Whether the level is playable. False if its files contain errors. */
  readonly isReady: boolean;
}

/** Custom level metadata by ID, stored under the key `own-levels`. */
export type CustomLevelIndex = Readonly<Record<string, CustomLevelSummary>>;

/** The prefix of custom level IDs. Built-in IDs contain no period, so the two never collide. */
const PREFIX = 'own.';

/** Adds the custom level prefix to the ID declared in `level.yaml`. */
export const toCustomLevelId = (declaredId: string): string => PREFIX + declaredId;

export const isCustomLevelId = (levelId: string): boolean => levelId.startsWith(PREFIX);

/** Removes the custom level prefix, if any, to get the ID declared in `level.yaml`. */
export const stripCustomPrefix = (levelId: string): string =>
  isCustomLevelId(levelId) ? levelId.slice(PREFIX.length) : levelId;

/** Returns the level ID for an authoring mode in the editor. Each mode's runs are saved under its own ID. */
export const toEditorPlayLevelId = (levelId: string, mode: EditorPlayMode): string => `${levelId}.${mode}`;

/** Returns the authoring mode encoded in a level ID, or null for a regular level. */
export const parseEditorPlayMode = (levelId: string): EditorPlayMode | null =>
  (/\.(build|start|solve)$/.exec(levelId)?.[1] as EditorPlayMode | undefined) ?? null;

/** Removes the authoring mode suffix from a level ID, if it has one. */
export const stripEditorPlaySuffix = (levelId: string): string =>
  levelId.replace(/\.(?:build|start|solve)$/, '');

/** Parses an untrusted custom level index from any release, skipping invalid entries. */
export function parseCustomLevelIndex(value: unknown): CustomLevelIndex {
  if (!isRecord(value)) return {};
  const levels = Object.entries(value).flatMap(([id, level]) =>
    isCustomLevelId(id) && isRecord(level) ? [[id, parseSummary(level)] as const] : [],
  );
  return Object.fromEntries(levels);
}

function parseSummary(value: Readonly<Record<string, unknown>>): CustomLevelSummary {
  const text = isRecord(value['text']) ? Object.entries(value['text']) : [];
  return {
    text: Object.fromEntries(
      text.map(([language, localized]) => {
        const { title, summary, lang } = isRecord(localized) ? localized : {};
        const fallback = typeof lang === 'string' ? { lang } : {};
        return [language, { title: String(title ?? ''), summary: String(summary ?? ''), ...fallback }];
      }),
    ),
    course: isRecord(value['course']) ? (value['course'] as unknown as CourseMetadata) : null,
    isReady: value['isReady'] === true,
  };
}
