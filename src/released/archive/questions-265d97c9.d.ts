// @generated from commit 265d97c9 by scripts/release/archive-release.ts. Do not edit.
import type { QuestionBank } from '#exam';
export const questions: QuestionBank;
export const retired: QuestionBank['items'];
