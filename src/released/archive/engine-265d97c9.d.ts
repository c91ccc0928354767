// @generated from commit 265d97c9 by scripts/release/archive-release.ts. Do not edit.
import type { ArchivedEngine } from '../archive-types.ts';
export const engine: ArchivedEngine;
