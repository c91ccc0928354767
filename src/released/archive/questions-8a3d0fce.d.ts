// @generated from commit 8a3d0fce by scripts/release/archive-release.ts. Do not edit.
import type { QuestionBank } from '#exam';
export const questions: QuestionBank;
