/** Normalizes a file name for comparison by lowercasing it and replacing `.yml` with `.yaml`. */
export const normalizeFileName = (name: string): string => name.toLowerCase().replace(/\.yml$/, '.yaml');

/**
 * Finds `wanted` in `names`, ignoring case and the spelling of the YAML extension. An exact match takes
 * precedence.
 */
export function findFileName(names: readonly string[], wanted: string): string | undefined {
  if (names.includes(wanted)) return wanted;
  return names.find((name) => normalizeFileName(name) === normalizeFileName(wanted));
}

/** Whether a name is a YAML file, other than the companion and lock files of macOS, Emacs and Office. */
export const isYamlName = (name: string): boolean => /\.ya?ml$/i.test(name) && !/^(?:\.[_#]|~\$)/.test(name);
