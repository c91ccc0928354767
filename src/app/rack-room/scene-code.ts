/** The lazily loaded rack scene module. */
export type SceneCode = typeof import('#rack/scene');

let arrived: SceneCode | null = null;

/** Loads the rack scene module. It is cached because a repeated `import()` would yield to a paint first. */
export async function loadSceneCode(): Promise<SceneCode> {
  arrived ??= await import('#rack/scene');
  return arrived;
}
