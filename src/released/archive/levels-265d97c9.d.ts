// @generated from commit 265d97c9 by scripts/release/archive-release.ts. Do not edit.
import type { CompiledLevel } from '#levels';
export const levels: CompiledLevel[];
