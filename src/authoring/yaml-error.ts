import type { LevelErrorCode } from '#levels';

/** An error or likely mistake at an offset in a YAML file. */
export interface YamlError {
  readonly offset: number;
  readonly code: LevelErrorCode;
  readonly params: Readonly<Record<string, string | number>>;
}

/**
 * The kind of content in a YAML file.
 * `names`: levels, test scenarios and commands, whose values the engine compares.
 * `prose`: text that is displayed as written.
 * `mixed`: lesson files, which contain both. Valid but suspicious YAML produces only a warning in these.
 */
export type YamlContentKind = 'names' | 'prose' | 'mixed';
