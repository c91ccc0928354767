// @generated from commit 8a3d0fce by scripts/release/archive-release.ts. Do not edit.
export const levels: readonly import('#levels').CompiledLevel[];
