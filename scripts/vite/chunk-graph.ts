import type { Rolldown } from 'vite';

export interface Chunk
  extends Pick<Rolldown.OutputChunk, 'fileName' | 'isEntry' | 'facadeModuleId' | 'moduleIds'> {
  /** The scripts, styles, fonts and workers that the chunk refers to directly. */
  readonly files: readonly string[];
  /** The modules that the chunk imports on demand. */
  readonly lazyModules: readonly string[];
}

/** A snapshot of the dependencies between the files of a build. */
export class ChunkGraph {
  readonly chunks: readonly Chunk[];

  constructor(bundle: Rolldown.OutputBundle, context: Rolldown.PluginContext) {
    this.chunks = Object.values(bundle)
      .filter((file) => file.type === 'chunk')
      .map(({ fileName, isEntry, facadeModuleId, moduleIds, imports, viteMetadata }) => ({
        fileName,
        isEntry,
        facadeModuleId,
        moduleIds,
        files: [...imports, ...(viteMetadata?.importedCss ?? []), ...(viteMetadata?.importedAssets ?? [])],
        lazyModules: moduleIds.flatMap((id) => context.getModuleInfo(id)?.dynamicallyImportedIds ?? []),
      }));
  }

  /** A module's code can be in a shared chunk, with a separate chunk that only exports it. */
  findChunks(id: string): readonly Chunk[] {
    return this.chunks.filter((chunk) => chunk.facadeModuleId === id || chunk.moduleIds.includes(id));
  }

  /** Lists the files that chunks can load, through only the selected lazy imports. */
  listReachableFiles(
    start: readonly Chunk[],
    isFollowed: (lazyModule: string) => boolean,
  ): ReadonlySet<string> {
    const files = new Set(start.map(({ fileName }) => fileName));
    // A set's iterator also visits the entries that are added during the loop.
    for (const name of files) {
      const chunk = this.chunks.find(({ fileName }) => fileName === name);
      if (chunk === undefined) continue;
      const lazy = chunk.lazyModules.filter(isFollowed).flatMap((id) => this.findChunks(id));
      for (const file of [...chunk.files, ...lazy.map(({ fileName }) => fileName)]) files.add(file);
    }
    return files;
  }
}
