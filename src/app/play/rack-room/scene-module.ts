/** The lazily loaded rack scene module. */
export type SceneModule = typeof import('#rack/scene');

let cachedModule: SceneModule | null = null;

/** Loads the rack scene module. It is cached because a repeated `import()` would yield to a paint first. */
export async function loadSceneModule(): Promise<SceneModule> {
  cachedModule ??= await import('#rack/scene');
  return cachedModule;
}
