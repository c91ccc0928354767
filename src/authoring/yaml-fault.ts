import type { LevelErrorCode } from '#levels';

/** Something in a file that is not what its author means, at an offset. */
export interface YamlFault {
  readonly offset: number;
  readonly code: LevelErrorCode;
  readonly params: Readonly<Record<string, string | number>>;
}

/**
 * `names`: levels, cases and commands, which the engine compares. `prose`: texts that are shown as they were typed.
 * `mixed`: lessons, which contain both. Valid YAML that may not mean what its author intended is only a warning there.
 */
export type YamlKind = 'names' | 'prose' | 'mixed';
