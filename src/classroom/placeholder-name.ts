/** Returns a language-neutral name for a trainee who has not provided one. */
export const placeholderName = (count: number): string => `#${count}`;

/** Whether a name is a placeholder, which the trainee is allowed to replace. */
export const isPlaceholderName = (name: string): boolean => /^#\d+$/.test(name);
