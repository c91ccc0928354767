import { compileContent } from '../../scripts/content/compile-content.ts';

/** Vitest global setup. Without it, every worker would compile the content that is missing from the cache. */
export default async function fillContentCache(): Promise<void> {
  await compileContent();
}
