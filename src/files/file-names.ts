/** A file name without the differences that mean nothing to its author: letter case, and `.yml` for `.yaml`. */
export const normalFileName = (name: string): string => name.toLowerCase().replace(/\.yml$/, '.yaml');

/** The entry of `names` that stands for `wanted`. An exact match takes precedence. */
export function findFileName(names: readonly string[], wanted: string): string | undefined {
  if (names.includes(wanted)) return wanted;
  return names.find((name) => normalFileName(name) === normalFileName(wanted));
}

/** Excludes the companion and lock files that macOS, Emacs and Office create next to a document. */
export const isYamlName = (name: string): boolean => /\.ya?ml$/i.test(name) && !/^(?:\.[_#]|~\$)/.test(name);
