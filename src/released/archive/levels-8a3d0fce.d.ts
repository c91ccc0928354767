// @generated from commit 8a3d0fce by scripts/release/archive-release.ts. Do not edit.
import type { CompiledLevel } from '#levels';
export const levels: CompiledLevel[];
