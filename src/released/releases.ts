import archived from './releases.generated.json' with { type: 'json' };

/** A release whose engine, levels and questions are in the `archive` folder. */
export interface Release {
  readonly commit: string;
  readonly simVersion: number;
}

/** Newest first. The newest release can have the current rules version. */
export const releases: readonly Release[] = archived;
