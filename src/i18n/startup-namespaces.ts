import type { Namespace } from './resources.ts';

/** The namespaces of the title page, the course map and the settings. All others load together, on demand. */
export const STARTUP_NAMESPACES: readonly string[] = ['app', 'common', 'ui'] satisfies Namespace[];
