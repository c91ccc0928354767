/** A release whose engine, levels and questions are in the `archive` folder. */
export interface Release {
  readonly commit: string;
  readonly simVersion: number;
}

/** Newest first. The newest release can have the current rules version. */
export const releases: readonly Release[] = [
  { commit: '2261d448', simVersion: 13 },
  { commit: '802e4b09', simVersion: 12 },
  { commit: '265d97c9', simVersion: 11 },
  { commit: '8a3d0fce', simVersion: 10 },
];
