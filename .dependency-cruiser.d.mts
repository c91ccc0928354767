import type { IForbiddenRuleType } from 'dependency-cruiser';

/** Subjects of the engine, from the lowest up. */
export const SUBJECTS: readonly string[];
/** The product areas of `src/app`, and the areas that each one builds on. */
export const APP_AREAS: Readonly<Record<string, readonly string[]>>;
export function listImportableAreas(area: string): readonly string[];
export interface FolderRow {
  readonly imports: readonly string[];
  readonly types: readonly string[];
  readonly npm: readonly string[];
  readonly node?: boolean;
}

export const FOLDERS: Readonly<Record<string, FolderRow>>;

declare const configuration: {
  forbidden: (IForbiddenRuleType & { name: string })[];
  options: {
    doNotFollow: { path: string };
    exclude: { path: string };
    tsPreCompilationDeps: 'specify';
    enhancedResolveOptions: Record<string, string[]>;
  };
};
export default configuration;
